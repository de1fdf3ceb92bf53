import type { PuzzleRequest } from '#shared/teaching/exercises/moments.ts';

const action = ({ client, isWrite }: PuzzleRequest): string => `${client} ${isWrite ? 'writes' : 'reads'}`;

export const momentWords = {
  action,
  request: (request: PuzzleRequest): string => `${action(request)} ${request.shown.text}`,
  position: (slot: number, { from, until }: PuzzleRequest, held = 'nothing'): string =>
    `Moment ${slot}, between ${from} and ${until}. The copy holds ${held}.`,
  instruction: 'Drag the dots to explain every read.',
  send: 'Yes, like this',
  impossible: 'Impossible',
  unsent: 'You moved a dot. Answer again.',
  own: 'Your moments',
  solution: 'These moments work',
  noSolution: 'Wherever the dots go, some read is wrong',
  mismatch: (held = 'nothing'): string => `copy holds ${held}`,
  counts: 'You said',
  yes: 'Yes',
  solved: 'Yes, with right moments',
  misplaced: 'Yes, with wrong moments',
};
