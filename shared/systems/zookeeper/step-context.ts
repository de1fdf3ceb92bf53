import type { MarkName } from '../../sim/protocol.ts';
import { mark as markOf, type StepContextOf } from '../common/step-context.ts';
import type { Zab } from './types.ts';

/** A step that changes an epoch or the log sets `save`. */
export interface StepContext extends StepContextOf<Zab> {
  /** Clients' connections on which requests may go on. */
  readonly released: string[];
  /** Why the server no longer leads or follows, if it decided so: it then looks for a leader. */
  quit: string | null;
}

export function mark(ctx: StepContext, name: MarkName, text: string): void {
  markOf(ctx, name, text, ctx.state.currentEpoch);
}
