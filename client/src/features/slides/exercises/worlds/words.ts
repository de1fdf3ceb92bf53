import type { ReaderInput, WorldVerdict } from '#shared/teaching/exercises/worlds.ts';

export const worldWords = {
  counts: 'You chose',
  inputs: 'Everything that has reached n2',
  time: ({ at }: ReaderInput): string => `${Math.floor(at / 1000)} s`,
  input: (input: ReaderInput): string =>
    input.kind === 'read' ? 'A client: “Which colour?”' : `${input.from}: “Store ${input.value}.”`,
  worlds: (written: string): string[] => ['World 1: nobody writes', `World 2: n1 confirms ${written}`],
  verdicts: {
    correct: 'Correct',
    inconsistent: 'Not consistent',
    unavailable: 'Not available',
  } satisfies Record<WorldVerdict, string>,
  chosen: (choice: string): string => `Your choice in both worlds: ${choice}`,
};
