import type { GoneReason } from '../net/status.ts';
import { common } from './common.ts';

/** Why the server disconnected this page. Separate from `common`, so that a phone loads it only when needed. */
export const goneWords: Readonly<Record<GoneReason, string>> = {
  superseded: 'You opened this classroom in another tab or device.',
  removed: 'Your instructor removed you from this classroom.',
  blocked: 'Your instructor blocked this device.',
  ended: 'This classroom has ended.',
  draining: common.connection.draining,
  rotated: 'The instructor link has been replaced, so this page can no longer control the class.',
  flooding: 'The server disconnected this page because it sent too many requests.',
};
