import { Zip, ZipDeflate } from 'fflate';
import { readIncrementally, type RecordingReadResult } from '#shared/recording/read.ts';
import type { ClassSummary } from '#shared/wire/class-list.ts';
import type { StoredClassroom } from '#server/classrooms/state/stored-classroom.ts';
import { gradebookOf } from '#server/classrooms/views/marks/gradebook.ts';
import { pastQuestions } from '#server/classrooms/views/past-questions.ts';
import { sleep, type Clock } from '#server/base/clock.ts';
import { recordingFault } from '#server/stores/recording-fault.ts';
import type { ApiContext } from './context.ts';
import { actTimesOf } from './marks-scope.ts';

/** Compressing this much takes a few milliseconds. Other classes are served in between. */
const SLICE_BYTES = 128 * 1024;

/** Exports without a `version` in class.json have this layout too. */
const EXPORT_VERSION = 1;
const ADVICE = 'Whoever runs the server may be able to restore the class from a backup.';

type Content = Iterable<Uint8Array> | AsyncIterable<Uint8Array>;

/** A whole class as a ZIP file, produced as it is sent. It holds no secret or token. Throws StoreError. */
export async function* classArchive(
  { registry, clock, headers }: ApiContext,
  stored: StoredClassroom,
  summary: ClassSummary,
  recordings: readonly string[],
): AsyncGenerator<Uint8Array> {
  const ready: Uint8Array[] = [];
  const zip = new Zip((error, bytes) => {
    if (error !== null) throw error;
    ready.push(bytes);
  });
  async function* add(name: string, content: Content): AsyncGenerator<Uint8Array> {
    const file = new ZipDeflate(name, { level: 3 });
    zip.add(file);
    for await (const bytes of content) {
      for (let at = 0; at < bytes.length; at += SLICE_BYTES) {
        file.push(bytes.subarray(at, at + SLICE_BYTES));
        yield* ready.splice(0);
        await sleep(clock, 0);
      }
    }
    file.push(new Uint8Array(), true);
  }

  const acts = stored.history.all.map(({ clusters, lesson, results }) => ({
    recordings: clusters,
    lesson,
    results,
  }));
  yield* add(
    'questions.json',
    asJson({ questions: pastQuestions(stored, { is: 'instructor', names: true }) }),
  );
  yield* add('gradebook.json', asJson(gradebookOf(stored, { actTimes: await actTimesOf(stored, headers) })));
  const faults = new Map<string, string>();
  const missing = new Set(acts.flatMap((act) => act.recordings));
  for (const id of recordings) {
    const found = await registry.store.read(id, null);
    if (found === undefined) continue;
    missing.delete(id);
    const text: string[] = [];
    yield* add(`recordings/${id}.jsonl`, decodingInto(text, found.bytes));
    const fault = recordingFault(await readInSlices(text.join(''), clock), id);
    if (fault !== null) faults.set(id, fault);
  }
  const damaged = summary.damaged || faults.size > 0;
  for (const id of missing) faults.set(id, 'is missing: it has expired, was deleted or is lost');
  const warnings = [...faults].map(([id, fault]) => `recordings/${id}.jsonl ${fault}.`);
  yield* add('class.json', asJson({ version: EXPORT_VERSION, ...summary, damaged, warnings, acts }));
  if (warnings.length > 0) yield* add('WARNINGS.txt', asText([...warnings, ADVICE].join('\n')));
  zip.end();
  yield* ready;
}

function asJson(value: unknown): Content {
  return asText(JSON.stringify(value, null, 2));
}

function asText(text: string): Content {
  return [new TextEncoder().encode(`${text}\n`)];
}

/** Passes bytes on and collects their text, so that what is checked is what was sent. */
async function* decodingInto(text: string[], bytes: AsyncIterable<Uint8Array>): AsyncGenerator<Uint8Array> {
  const decoder = new TextDecoder();
  for await (const chunk of bytes) {
    text.push(decoder.decode(chunk, { stream: true }));
    yield chunk;
  }
}

async function readInSlices(text: string, clock: Clock): Promise<RecordingReadResult> {
  const reading = readIncrementally(text, null);
  for (;;) {
    const { done, value } = reading.next();
    if (done === true) return value;
    await sleep(clock, 0);
  }
}
