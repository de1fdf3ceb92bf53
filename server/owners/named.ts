import { classroomOf } from '#shared/classroom/recording-id.ts';
import { parseRoomCode, type RoomCode } from '#shared/classroom/room-code.ts';

/** How a request identifies its class. */
export type ClassReference = { readonly code: RoomCode } | { readonly id: string };

const CLASSROOM = /^\/api\/classrooms\/([^/]+)/;
/** Only a class's owner may change it. Anyone can read it from the store. */
const CHANGE = /^\/api\/(?:recordings|classes)\/([^/]+)(?:\/link)?$/;
/** The owner has a running class in memory. Any other process would load its file again after every vote. */
const WHOLE_CLASS_READS = /^\/api\/classes\/([^/]+)\/(?:story|linked-story|linked-journey|membership)$/;

/** Null for a request that any process can answer: a page, the list of recordings, a download. */
export function nameIn({
  method,
  url = '',
}: {
  readonly method?: string;
  readonly url?: string;
}): ClassReference | null {
  try {
    const { pathname, searchParams } = new URL(url, 'http://server');
    const isSocket = /^\/socket\.io(\/|$)/.test(pathname);
    const typed = isSocket ? searchParams.get('room') : CLASSROOM.exec(pathname)?.[1];
    if (typeof typed === 'string') {
      const code = parseRoomCode(isSocket ? typed : decodeURIComponent(typed));
      return code === null ? null : { code };
    }
    const change = method === 'GET' || method === 'HEAD' ? null : CHANGE.exec(pathname);
    const recording = (change ?? WHOLE_CLASS_READS.exec(pathname))?.[1];
    return recording === undefined ? null : { id: classroomOf(decodeURIComponent(recording)) };
  } catch {
    return null;
  }
}
