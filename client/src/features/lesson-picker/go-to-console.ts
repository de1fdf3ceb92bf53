import { InstructorKey } from '../../net/instructor-key.ts';
import { parseRoomCode } from '#shared/classroom/room-code.ts';
import { router } from '../../ui/router.svelte.ts';
import { serverPath } from '../../ui/server-path.ts';

/** Goes to the console of a new class. The screen may be mirrored, so the key stays out of the address bar. */
export function goToConsole({
  code,
  consoleUrl,
}: {
  readonly code: string;
  readonly consoleUrl: string;
}): void {
  const [path = '', secret = ''] = consoleUrl.split('#');
  const isStored = new InstructorKey(parseRoomCode(code) ?? code).store(secret);
  router.go(serverPath(isStored ? path : consoleUrl));
}
