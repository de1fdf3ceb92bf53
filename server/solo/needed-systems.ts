import { READY_SETUPS } from '#shared/boards/boards.ts';
import { loadLessonFile } from '#shared/lessons/load.ts';
import { ATTACK_SYSTEM } from '#shared/teaching/exercises/quorum-script.ts';
import type { StartRequest } from '#shared/wire/solo.ts';

/** Scripts, their variations, further stores and recordings all name a system in this field. */
const SYSTEM_FIELD = /"system":"([^"]*)"/g;
/** These exercises play a script of their own. */
const QUORUM_EXERCISE = /"kind":"quorum-(?:design|attack)"/;

/**
 * The IDs of the systems that a class can run. Null for a class with a console, where any can still be chosen. Rejects
 * if a built-in lesson cannot be downloaded.
 *
 * It searches JSON text, because a lesson file has not been validated yet, and a stored class keeps the lesson that it
 * began with in the format of its own release.
 */
export async function neededSystems({
  opening,
  chunks,
  isSinglePlayer,
}: StartRequest): Promise<string[] | null> {
  if (!isSinglePlayer) return null;
  const stored = chunks.map(({ text }) => text).join('');
  if (!('lesson' in opening)) return [...new Set([...ofLiveRounds(), ...namedIn(stored)])];
  const lesson = typeof opening.lesson === 'string' ? await loadLessonFile(opening.lesson) : opening.lesson;
  return [...new Set(namedIn(JSON.stringify({ lesson }) + stored))];
}

function namedIn(json: string): string[] {
  const named = [...json.matchAll(SYSTEM_FIELD)].map(([, id = '']) => id);
  return QUORUM_EXERCISE.test(json) ? [...named, ATTACK_SYSTEM] : named;
}

/** A live round moves on to other ready set-ups, and compares itself with them. */
function ofLiveRounds(): string[] {
  return READY_SETUPS.flatMap(({ system, stores = {} }) => [system, ...Object.values(stores)]);
}
