import * as v from 'valibot';
import { ActResult } from '../../../shared/wire/act-result.ts';
import { apiFetch } from './transport.ts';

const EndedReply = v.object({
  /** The first recording of the last act. */
  recording: v.nullable(v.string()),
  acts: v.optional(v.array(v.array(ActResult)), []),
});

/** The last act's results are stored shortly after the class ends. */
const RETRY_DELAY_MS = 1500;
const MAX_ATTEMPTS = 6;

/**
 * Fetches the results of an ended class, retrying until they include the last act. After the last attempt it returns
 * whatever it has. `sleep` waits between attempts, in real milliseconds.
 */
export async function fetchActs(code: string, sleep = wait): Promise<readonly (readonly ActResult[])[]> {
  let acts: readonly (readonly ActResult[])[] = [];
  for (let attempt = 1; attempt <= MAX_ATTEMPTS; attempt++) {
    if (attempt > 1) await sleep(RETRY_DELAY_MS);
    const ended = await fetchEnded(code);
    if (ended === null) continue;
    acts = ended.acts;
    if (acts.at(-1)?.some(({ recording }) => recording === ended.recording) === true) break;
  }
  return acts;
}

async function fetchEnded(code: string): Promise<v.InferOutput<typeof EndedReply> | null> {
  try {
    const response = await apiFetch(`/api/classrooms/${encodeURIComponent(code)}`);
    const parsed = v.safeParse(EndedReply, await response.json());
    return parsed.success ? parsed.output : null;
  } catch {
    return null;
  }
}

function wait(ms: number): Promise<void> {
  return new Promise((resolve) => setTimeout(resolve, ms));
}
