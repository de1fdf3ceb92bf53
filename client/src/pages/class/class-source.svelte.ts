import type { ClassSummary } from '#shared/wire/class-list.ts';
import { storedClasses } from '#client/src/features/shared-browser/own-classes.ts';
import { fetchClass, listClasses, type Page } from '#client/src/net/classes.ts';
import { codesWithSecret, InstructorKey } from '#client/src/net/instructor-key.ts';
import { fetchProgress } from '#client/src/net/progress.ts';
import { HttpError } from '#client/src/net/reply.ts';

/** `proof`: its teacher key or a seat token. `usedAt`: an ISO 8601 time, or empty if it is not known. */
type OwnClass = { readonly id: string; readonly proof: string; readonly usedAt: string };

const CLASSES_PER_PAGE = 20;
/** The refusals for a class that is gone, or whose key was changed. A valid key is never rate-limited. */
const GONE_CODES = ['no-room', 'not-found', 'not-allowed', 'too-fast'];

/** The pages of the list: all classes if the server lists them, and otherwise those whose key or seat this browser has. */
export class ClassSource {
  #own = $state.raw<readonly OwnClass[] | null>(null);

  get isOwnOnly(): boolean {
    return this.#own !== null;
  }

  /** Throws HttpError. */
  async load(after: string | null): Promise<Page<ClassSummary>> {
    if (this.#own === null) {
      try {
        return await listClasses(after);
      } catch (error) {
        if (!(error instanceof HttpError) || error.code !== 'not-allowed') throw error;
        this.#own = await findOwnClasses();
      }
    }
    const start = Number(after ?? 0);
    const end = start + CLASSES_PER_PAGE;
    const page = this.#own.slice(start, end);
    const summaries = await Promise.all(page.map(({ id, proof }) => unlessGone(fetchClass(id, proof))));
    return {
      items: summaries.filter((summary) => summary !== null),
      next: end < this.#own.length ? String(end) : null,
    };
  }
}

/** The last used comes first. Throws HttpError. */
async function findOwnClasses(): Promise<OwnClass[]> {
  const [taught, joined] = await Promise.all([taughtClasses(), joinedClasses()]);
  const onlyJoined = joined.filter(({ id }) => !taught.some((own) => own.id === id));
  return [...taught, ...onlyJoined].sort((a, b) => b.usedAt.localeCompare(a.usedAt));
}

async function taughtClasses(): Promise<OwnClass[]> {
  const classes = codesWithSecret().map(async (code): Promise<OwnClass[]> => {
    const proof = new InstructorKey(code).known;
    if (proof === null) return [];
    const progress = await unlessGone(fetchProgress(code, proof));
    if (progress === null) return [];
    return [{ id: progress.id, proof, usedAt: progress.lastTaught ?? progress.opened ?? '' }];
  });
  return (await Promise.all(classes)).flat();
}

async function joinedClasses(): Promise<OwnClass[]> {
  return (await storedClasses()).map(({ seat, found }) => {
    // A list with a gap would look as if the class were gone.
    if (found === null) throw new HttpError('');
    return { id: found.id, proof: seat.token, usedAt: found.opened ?? '' };
  });
}

function unlessGone<T>(request: Promise<T>): Promise<T | null> {
  return request.catch((error: unknown) => {
    if (error instanceof HttpError && GONE_CODES.includes(error.code ?? '')) return null;
    throw error;
  });
}
