import * as v from 'valibot';
import { ActResult } from '../../../shared/wire/act-result.ts';
import { apiFetch } from './transport.ts';

const Ended = v.object({
  /** The first recording of the last act. */
  recording: v.nullable(v.string()),
  acts: v.optional(v.array(v.array(ActResult)), []),
});

/** The results of the last act are written down a moment after a class has ended. */
const AGAIN_MS = 1500;
const ATTEMPTS = 6;

/**
 * How the acts of a class went that has ended, as far as the server can say. Asks again until the last act is among
 * them. `pause`: between two attempts, real milliseconds.
 */
export async function fetchActs(code: string, pause = wait): Promise<readonly (readonly ActResult[])[]> {
  let acts: readonly (readonly ActResult[])[] = [];
  for (let attempt = 1; attempt <= ATTEMPTS; attempt++) {
    if (attempt > 1) await pause(AGAIN_MS);
    const ended = await fetchEnded(code);
    if (ended === null) continue;
    acts = ended.acts;
    if (acts.at(-1)?.some(({ recording }) => recording === ended.recording) === true) break;
  }
  return acts;
}

async function fetchEnded(code: string): Promise<v.InferOutput<typeof Ended> | null> {
  try {
    const response = await apiFetch(`/api/classrooms/${encodeURIComponent(code)}`);
    const parsed = v.safeParse(Ended, await response.json());
    return parsed.success ? parsed.output : null;
  } catch {
    return null;
  }
}

function wait(ms: number): Promise<void> {
  return new Promise((resolve) => setTimeout(resolve, ms));
}
