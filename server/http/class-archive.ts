import { Zip, ZipDeflate } from 'fflate';
import type { ClassSummary } from '../../shared/wire/class-list.ts';
import type { StoredClassroom } from '../classrooms/state/stored-classroom.ts';
import { gradebookOf } from '../classrooms/views/gradebook.ts';
import { pastQuestions } from '../classrooms/views/past-questions.ts';
import { sleep } from '../clock.ts';
import type { ApiDeps } from './context.ts';

/** Compressing this much takes a few milliseconds. Other classes are served in between. */
const SLICE_BYTES = 128 * 1024;

type Content = Iterable<Uint8Array> | AsyncIterable<Uint8Array>;

/** A whole class as a ZIP file, produced as it is sent. It holds no secret or token. Throws StoreError. */
export async function* classArchive(
  { registry, clock }: ApiDeps,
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
  yield* add('class.json', asJson({ ...summary, acts }));
  yield* add(
    'questions.json',
    asJson({ questions: pastQuestions(stored, { is: 'instructor', names: true }) }),
  );
  yield* add('gradebook.json', asJson(gradebookOf(stored)));
  for (const id of recordings) {
    const found = await registry.store.read(id, null);
    if (found !== undefined) yield* add(`recordings/${id}.jsonl`, found.bytes);
  }
  zip.end();
  yield* ready;
}

function asJson(value: unknown): Content {
  return [new TextEncoder().encode(`${JSON.stringify(value, null, 2)}\n`)];
}
