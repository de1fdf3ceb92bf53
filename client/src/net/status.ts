import type { ConnectionRefusal } from '#shared/wire/refusals.ts';
import type { ResumeError } from '#shared/wire/resume-error.ts';
import type { ServerPayload } from '#shared/wire/events.ts';

export type GoneReason = ServerPayload<'gone'>['reason'];

/** After any other refusal, a page keeps what it shows and tries again. */
type FinalRefusal = Exclude<ConnectionRefusal, 'crowded' | 'reload'>;

/** A class that cannot be joined: its recording and, if it has not ended, why it cannot be resumed. */
export type ClosedClass = { readonly recording: string | null; readonly obstacle: ResumeError | null };

/** The status of the real connection to the server, unrelated to the simulated network. */
export type ConnectionStatus =
  /** Not connected yet, and still trying. `failed`: at least one attempt has failed. */
  | { readonly kind: 'connecting'; readonly failed: boolean }
  | { readonly kind: 'online' }
  /** Disconnected and reconnecting automatically, with the server's reason if it gave one. */
  | { readonly kind: 'lost'; readonly because: 'draining' | 'crowded' | 'outdated' | null }
  /** The server refused the handshake, and an immediate retry would not help. */
  | { readonly kind: 'refused'; readonly reason: FinalRefusal; readonly closed?: ClosedClass }
  /** The server ended the session. Only the user can reconnect. */
  | { readonly kind: 'gone'; readonly reason: GoneReason }
  | { readonly kind: 'closed' };
