import type { HistoryLine, Label } from '../history.ts';

/** A call or a return to export. `at` is its time, `index` its line's position, `process` a Jepsen process number. */
export type ExportedEvent = {
  readonly at: number;
  readonly line: HistoryLine;
  readonly index: number;
  readonly type: 'invoke' | HistoryLine['status'];
  readonly process: number;
};

/**
 * Calls and returns in time order. At equal times calls come first, because intervals are closed. As in Jepsen, a
 * process has at most one operation in flight and sends no more after an unknown outcome, so the client continues as a
 * new process.
 */
export function eventsOf(lines: readonly HistoryLine[]): ExportedEvent[] {
  const events = lines.flatMap((line, index): Omit<ExportedEvent, 'process'>[] => {
    const call = { at: line.call, line, index, type: 'invoke' } as const;
    return line.ret === null ? [call] : [call, { at: line.ret, line, index, type: line.status }];
  });
  const isReturn = ({ type }: { readonly type: ExportedEvent['type'] }) => Number(type !== 'invoke');
  events.sort((a, b) => a.at - b.at || isReturn(a) - isReturn(b) || a.index - b.index);
  // `numbers` maps a line to its process, and `free` holds each client's idle processes, which are reused.
  const numbers = new Map<number, number>();
  const free = new Map<Label, number[]>();
  let count = 0;
  return events.map((event) => {
    const { index, type, line } = event;
    const idle = free.get(line.client) ?? [];
    free.set(line.client, idle);
    const process = numbers.get(index) ?? idle.pop() ?? count++;
    numbers.set(index, process);
    if (type !== 'invoke' && type !== 'info') idle.push(process);
    return { ...event, process };
  });
}
