import type { ChallengeVerdict } from '#shared/challenges/report.ts';
import { verdictWords } from '../../../../features/challenges/verdict-words.ts';

export const programWords = {
  how: 'Your program is saved in this browser. When you are done, hand it in.',
  tested: (verdict: ChallengeVerdict | null) =>
    verdict === null
      ? 'You haven’t tested this version of your program. It will be listed as not tested.'
      : `Your program’s test result: ${verdictWords[verdict]}.`,
  tooLong: (max: number) => `A program can have at most ${max} characters. Shorten yours to hand it in.`,
  aboutFile: 'The file has your name, your program and its test result. Nothing is sent automatically.',
  dialog: 'Your homework',
  programs: 'Programs',
  unverified:
    'Each result is what the student’s browser reported. This page never runs a program. To grade them, save the programs and test them with “quorum-call challenge”.',
  challenge: 'Challenge',
  verdict: 'Reported result',
  verdictText: (verdict: ChallengeVerdict | null) =>
    verdict === null ? 'Not tested' : verdictWords[verdict],
  file: 'File',
  savePrograms: 'Save programs as ZIP',
  saveCsv: 'Save list as CSV',
};
