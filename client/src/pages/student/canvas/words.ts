import { positionOf } from '../../../../../shared/canvas/picture.ts';
import type { Stencil } from '../../../../../shared/canvas/stencils.ts';
import { strokeCount } from '../../../../../shared/canvas/words.ts';
import type { OwnStroke } from '../../../../../shared/wire/painting.ts';
import { statusOf, type Status } from '../../../diagrams/canvas/marks.ts';
import type { SendFailure } from '../../../net/send-with-retry.ts';

export const paintWords = {
  ready: 'Get ready to paint',
  wait: 'Wait for your teacher to start.',
  paint: (stencil: Stencil, left: number): string => `Paint the ${stencil}: ${left} left`,
  hint: 'Tap a dotted cell.',
  done: 'Now look at the wall',
  anyCell: 'Pick for me',
  grid: 'Your node’s copy of the picture. Arrow keys move, and Enter paints.',
  cell(cell: number, size: number, state: string): string {
    const { row, column } = positionOf(cell, size);
    return `Row ${row + 1}, column ${column + 1}: ${state}`;
  },
  free: 'free to paint',
  outside: 'outside your shape',
  paintedBy: (groups: readonly string[]): string => `painted by ${groups.join(' and ')}`,
  notSent: (failure: SendFailure): string =>
    failure.code === 'refused' ? failure.message : 'That was not sent in time.',
  status: {
    yours: 'confirmed as yours',
    waiting: 'waiting for an answer',
    taken: 'already taken',
    error: 'got an error',
    kept: 'kept',
    lost: 'lost',
    conflicting: 'disputed',
    late: 'got an error, but took effect',
    unclear: 'confirmed, but not found',
  } satisfies Record<Status, string>,
  merge: {
    title: 'Who keeps this cell?',
    text: 'It was promised to each of them. Whoever you don’t choose loses it.',
    repeat: 'Two people merged it differently at once, so it conflicts again.',
    mine: 'Me',
    other: (group: string): string => `A painter in ${group}`,
  },
} as const;

export function resultHeadline(strokes: readonly OwnStroke[]): {
  text: string;
  tone: 'ok' | 'fail' | 'info';
} {
  const count = (status: Status): number => strokes.filter((stroke) => statusOf(stroke) === status).length;
  const promised = strokes.filter(({ answer }) => answer === 'yours').length;
  const told = `You were promised ${promised} ${promised === 1 ? 'cell' : 'cells'}.`;
  const share = (part: number): string =>
    part === strokes.length ? `your ${strokeCount(part)}` : `${part} of your ${strokeCount(strokes.length)}`;
  if (count('lost') > 0) return { text: `${told} You lost ${count('lost')}.`, tone: 'fail' };
  if (count('conflicting') > 0)
    return { text: `${told} Somebody else owns ${count('conflicting')} too.`, tone: 'fail' };
  if (count('error') > 0) return { text: `The system turned away ${share(count('error'))}.`, tone: 'fail' };
  if (promised > 0 && count('kept') === promised)
    return { text: `${told} You kept ${promised === 1 ? 'it' : 'them'}.`, tone: 'ok' };
  return {
    text: strokes.length === 0 ? 'You did not paint this round.' : 'What became of your strokes',
    tone: 'info',
  };
}

/** Why some strokes ended as they did. Empty where the status says it all. */
export function reasonFor(status: Status, strokes: readonly OwnStroke[]): string {
  const rivals = strokes.flatMap(({ rival }) => rival ?? []);
  const somebody = `Somebody in ${[...new Set(rivals)].join(' or ')}`;
  if (status === 'error') return 'Your node could not confirm the cell, so it promised you nothing.';
  if (rivals.length === 0) return status === 'lost' ? 'No copy has it any more.' : '';
  if (status === 'lost') return `${somebody} was told “yours” too, and got the cell.`;
  if (status === 'conflicting') return `${somebody} was told “yours” too. Both versions are stored.`;
  return status === 'kept' ? `${somebody} lost ${rivals.length} to you.` : '';
}
