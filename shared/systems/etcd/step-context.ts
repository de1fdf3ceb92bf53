import type { MarkName } from '../../sim/protocol.ts';
import { logEvent as markOf, type StepContextOf } from '../common/step-context.ts';
import type { Raft } from './types.ts';

/** A step that changes the term, vote, commit index or log (etcd's HardState and entries) must write to disk. */
export type StepContext = StepContextOf<Raft>;

export function logEvent(ctx: StepContext, name: MarkName, text: string): void {
  markOf(ctx, name, text, ctx.state.term);
}
