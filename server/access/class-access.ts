import type { RoomCode } from '#shared/classroom/room-code.ts';
import type { StoredClassroom } from '#server/classrooms/state/stored-classroom.ts';
import type { CodeGuessLimiter } from './code-guess-limiter.ts';
import type { Registry } from '#server/registry/registry.ts';

/** Whether a proof is a class's instructor secret, one of its seat tokens, or neither. */
export function roleIn(
  stored: StoredClassroom | null,
  proof: string | null,
): 'instructor' | 'student' | null {
  if (stored === null || proof === null) return null;
  if (stored.keys.isInstructor(proof)) return 'instructor';
  return stored.roster.find(proof) === null ? null : 'student';
}

/**
 * Whether a client may be told what a room code stands for. A campus is often one IP address, so wrong codes from that
 * address do not block a class in progress. A search through the codes does, but only for codes that the address has
 * not used yet, and never for anyone with a valid secret or seat token. Throws StoreError.
 */
export async function mayLookUp(
  { registry, guard }: { readonly registry: Registry; readonly guard: CodeGuessLimiter },
  address: string,
  code: RoomCode,
  proof: string | null,
): Promise<boolean> {
  const isInProgress = () => registry.classrooms.some((one) => one.code === code && one.act.connected > 0);
  if (guard.tryCode(address, code) && (guard.allows(address, code) || isInProgress())) return true;
  if (proof === null || roleIn((await registry.storedOf(code))?.stored ?? null, proof) === null) return false;
  // The page's next requests about this class may carry no proof.
  guard.exempt(address, code);
  return true;
}
