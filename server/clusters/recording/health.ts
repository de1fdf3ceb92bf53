/**
 * Whether a classroom can go on. One that is `stopped` never does, but where the disk alone was at fault, its recording
 * can be opened anew.
 */
export type Health =
  | { readonly kind: 'well' }
  | { readonly kind: 'cannot-record'; readonly message: string }
  | { readonly kind: 'stopped'; readonly message: string; readonly byDisk: boolean };

/** Why the disk keeps a classroom from going on; null when it does not. */
export function problemOf(health: Health): string | null {
  const isOfDisk = health.kind === 'cannot-record' || (health.kind === 'stopped' && health.byDisk);
  return isOfDisk ? health.message : null;
}

/** What was asked may have been recorded or not: no answer is the only true one. */
export class OutcomeUnknown extends Error {
  override readonly name = 'OutcomeUnknown';
}
