import type { Message } from './chunk.ts';
import type { Rows } from './rows.ts';
import { xOf, type View } from './view.ts';
import type { Barriers } from './barriers.ts';

/** A message as an arrow. `cross`: where it was lost; then the arrow ends there. Pixels. */
export type Arrow = {
  readonly message: Message;
  readonly x1: number;
  readonly y1: number;
  readonly x2: number;
  readonly y2: number;
  readonly cross: boolean;
  /** Where its waiting begins, on the line of its sender; absent where it did not wait. */
  readonly waitsFrom?: number;
};

/** Where an arrow is drawn. `delay`: how long a message usually takes, one lost at once is drawn as if it had set out. */
type Field = {
  readonly rows: Rows;
  readonly view: View;
  readonly width: number;
  readonly delay: number;
  readonly barriers: Barriers;
};

/** Where along its way a message ends that its link lost by chance. */
const LOST_AT = 0.62;

export function arrowOf(message: Message, { rows, view, width, delay, barriers }: Field): Arrow {
  const { from, to, sentAt, leftAt, at, delivery } = message;
  const y1 = yOf(rows, from);
  const waited = leftAt > sentAt ? { waitsFrom: xOf(sentAt, view, width) } : {};
  if (message.waits) {
    // It has not left its node, or was lost there.
    const [x1, x2] = [xOf(sentAt, view, width), xOf(at, view, width)];
    return { message, x1: x2, y1, x2, y2: y1, cross: delivery !== 'under way', waitsFrom: x1 };
  }
  const way = yOf(rows, to) - y1;
  const share = delivery === 'cut' ? barriers.shareOf(message) : delivery === 'loss' ? LOST_AT : 1;
  const due = at === leftAt && share < 1 ? leftAt + delay : at;
  return {
    message,
    x1: xOf(leftAt, view, width),
    y1,
    x2: xOf(leftAt + (due - leftAt) * share, view, width),
    y2: y1 + way * share,
    cross: delivery !== 'delivered' && delivery !== 'under way',
    ...waited,
  };
}

/** True when a message goes from one line that is shown to another. */
export function isBetweenLines({ from, to }: Message, { of }: Rows): boolean {
  const [start, end] = [of[from] ?? -1, of[to] ?? -1];
  return start !== -1 && end !== -1 && start !== end;
}

function yOf(rows: Rows, node: number): number {
  return rows.list[rows.of[node] ?? -1]?.y ?? 0;
}
