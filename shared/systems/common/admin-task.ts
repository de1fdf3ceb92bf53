import { keysOf, lookUp, type Table } from '../../base/table.ts';
import type { NodeId, Operation } from '../../sim/operation.ts';

/**
 * An order of an administrator for a node that is to join or to leave, which takes it a while. The tool asks again
 * until it hears how that ended, and gives up when nobody answers: then as TCP would.
 */
export type AdminTask = {
  readonly operation: Operation;
  readonly to: NodeId;
  /** The request's number: the same every time it is asked. */
  readonly request: number;
  /** When the node was last heard of, and whether it ever was. */
  heardAt: number;
  isHeard: boolean;
};

/** Errands under way, by the id of their operation. */
export type AdminTasks = Table<AdminTask>;

/** The error when the machine was lost on the way. */
export const BROKEN_PIPE = 'client_loop: send disconnect: Broken pipe';

/** How often a tool looks, and after how long without an answer it gives up (Linux tcp_syn_retries). Milliseconds. */
export const ADMIN_POLL_MS = 1000;
const SILENCE_MAX = 127_000;

/** The errand that an answer is for. */
export function adminTaskOf<E extends AdminTask>(tasks: Table<E> = {}, request: number): E | undefined {
  return keysOf(tasks)
    .map((id) => lookUp(tasks, id))
    .find((task) => task?.request === request);
}

/** The errand whose timer it is: `errand-` and the id of the operation. */
export function adminTaskAt<E extends AdminTask>(tasks: Table<E> = {}, timer: string): E | undefined {
  return lookUp(tasks, timer.slice('errand-'.length));
}

/** True if nobody has answered for so long that there is no hope. */
export function isHopeless({ heardAt }: AdminTask, now: number): boolean {
  return now - heardAt >= SILENCE_MAX;
}

/** The error when nobody answers: the machine cannot be reached, or was lost on the way. */
export function silenceOf({ to, isHeard }: AdminTask): { class: 'fail' | 'info'; error: string } {
  if (isHeard) return { class: 'info', error: BROKEN_PIPE };
  return { class: 'fail', error: `ssh: connect to host ${to} port 22: Connection timed out` };
}
