import { Ending } from '../../../shared/wire/ending.ts';
import { call } from './http.ts';

/** What a class learned, never with a podium. Null where the server cannot say. */
export function fetchEnding(code: string): Promise<Ending | null> {
  return call(`/api/classrooms/${encodeURIComponent(code)}/ending`, Ending).catch(() => null);
}
