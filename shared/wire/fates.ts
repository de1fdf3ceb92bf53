import * as v from 'valibot';
import { FATES } from '#shared/analysis/fates/model.ts';
import { Count, type ServerEvent } from './event.ts';

const FateNotice = v.strictObject({
  /** The operation's ID, and the virtual time at which it was invoked. */
  id: v.string(),
  invoked: Count,
  fate: v.picklist(FATES),
  text: v.string(),
});
export type FateNotice = v.InferOutput<typeof FateNotice>;

/**
 * In free play, what became of the node's last writes before the latest heal, and of those that were lost; oldest
 * first. It is not sent before there is one, and does not change during a partition.
 */
export const FATES_EVENT = {
  roles: ['student'],
  schema: v.strictObject({ act: Count, writes: v.array(FateNotice) }),
} as const satisfies ServerEvent;
