import type { Verdict } from '../../../../shared/challenges/report.ts';

export const verdictWords: Readonly<Record<Verdict, string>> = {
  passes: 'Passes',
  inconsistent: 'Inconsistent',
  unavailable: 'Unavailable',
  malformed: 'Malformed message',
  crashed: 'Crashed',
  undecided: 'Undecided',
};
