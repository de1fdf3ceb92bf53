import * as v from 'valibot';
import type { ServerEvent } from './event.ts';

/** Acknowledges an `address-change`, and frees the seats of the students who are offline. They keep their marks. */
export const AcceptAddressCue = v.strictObject({ kind: v.literal('accept-address') });

const AddressChange = v.strictObject({ from: v.string(), to: v.string() });
export type AddressChange = v.InferOutput<typeof AddressChange>;

/**
 * The origin at which students joined, and the one on the wall, if they differ and the cue `accept-address` has not
 * come since. Not sent before a student has joined.
 */
export const ADDRESS_CHANGE_EVENT = {
  roles: ['instructor'],
  schema: v.strictObject({ change: v.nullable(AddressChange) }),
} as const satisfies ServerEvent;
