/** How students reach the class. */
export type JoinDetails = {
  /** As it is shown: `K7M-2QD`. */
  readonly code: string;
  readonly url: string;
  /** The server's address changed a moment ago. */
  readonly isNewAddress: boolean;
  /** Nobody new is admitted. Those who have joined may still need the address to come back. */
  readonly isLocked: boolean;
};

/** The address as people type it: without the protocol and the room code. */
export function typedAddress(url: string): string {
  return url.replace(/^https?:\/\//, '').replace(/\/j\/.*$/, '');
}
