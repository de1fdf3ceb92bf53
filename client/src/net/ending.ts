import { Ending } from '#shared/wire/ending.ts';
import { fetchJson } from './http.ts';

/** The summary of what a class learned, without the podium. Null if the request fails. */
export function fetchEnding(code: string): Promise<Ending | null> {
  return fetchJson(`/api/classrooms/${encodeURIComponent(code)}/ending`, Ending).catch(() => null);
}
