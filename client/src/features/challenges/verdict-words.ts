import type { ChallengeVerdict } from '#shared/challenges/report.ts';

export const verdictWords: Readonly<Record<ChallengeVerdict, string>> = {
  passes: 'Passes',
  inconsistent: 'Inconsistent',
  unavailable: 'Unavailable',
  malformed: 'Malformed message',
  crashed: 'Crashed',
  undecided: 'Undecided',
};
