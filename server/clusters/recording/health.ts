/**
 * Whether a classroom can continue. `stopped` is final, but if the disk was the only cause (`byDisk`), the recording
 * can be reopened.
 */
export type Health =
  | { readonly kind: 'well' }
  | { readonly kind: 'cannot-record'; readonly message: string }
  | { readonly kind: 'stopped'; readonly message: string; readonly byDisk: boolean };

/** The storage problem that blocks a classroom, or null. */
export function problemOf(health: Health): string | null {
  const isStorageProblem = health.kind === 'cannot-record' || (health.kind === 'stopped' && health.byDisk);
  return isStorageProblem ? health.message : null;
}

/** The command may or may not have been recorded, so the sender must get no reply. */
export class OutcomeUnknown extends Error {
  override readonly name = 'OutcomeUnknown';
}
