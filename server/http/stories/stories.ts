import { gzipSync, strToU8 } from 'fflate';
import { hiddenPicturesOf } from '../../../shared/canvas/round.ts';
import type { Header } from '../../../shared/engine/header.ts';
import { readHeader } from '../../../shared/recording/read.ts';
import type { Story } from '../../../shared/story/model.ts';
import type { RunSource } from '../../../shared/story/run-chapters.ts';
import { RecentMap } from '../../base/recent-map.ts';
import type { Act } from '../../classrooms/state/classroom-state.ts';
import type { StoredClassroom } from '../../classrooms/state/stored-classroom.ts';
import { chaptersOf } from '../../classrooms/views/story/class-story.ts';
import { needsReview, shownRecordings, type StorySources } from '../../classrooms/views/story/sources.ts';
import type { Registry } from '../../registry/registry.ts';
import { StoreError } from '../../stores/store.ts';
import { RunReviews, type ReviewRequest, type RunReviewDeps } from './run-reviews.ts';

export interface StoryDeps extends Omit<RunReviewDeps, 'store'> {
  readonly registry: Registry;
}

/** A story, ready to be sent to a whole class. */
export type PreparedStory = {
  readonly story: Story;
  readonly sources: StorySources;
  readonly json: string;
  readonly gzip: Uint8Array;
};

type Cached = {
  readonly inputs: readonly unknown[];
  readonly prepared: Promise<PreparedStory>;
  staleAt: number;
};

/** `number`: the act's. `header`: null if it is unreadable, and undefined if there is no recording. */
type Lookup = {
  readonly act: Act;
  readonly number: number;
  readonly id: string;
  readonly header: Header | null | undefined;
};

const STORIES_MAX = 16;
/** Real milliseconds: how long a request waits for replays, and how long a story serves everybody who asks. */
const WAIT_MS = 1000;
const FRESH_MS = 1000;

/** Builds each class's story once for all its students. */
export class Stories {
  readonly #deps: StoryDeps;
  readonly #reviews: RunReviews;
  readonly #cache = new RecentMap<Cached>(STORIES_MAX);

  constructor(deps: StoryDeps) {
    this.#deps = deps;
    this.#reviews = new RunReviews({ ...deps, store: deps.registry.store });
  }

  /** Chapters whose replay takes longer than a moment are `preparing`. */
  of(stored: StoredClassroom): Promise<PreparedStory> {
    const { clock } = this.#deps;
    const inputs = [stored.history.all, stored.questions.current, stored.lesson.position];
    const known = this.#cache.get(stored.id);
    if (
      known !== undefined &&
      clock.now() < known.staleAt &&
      known.inputs.every((one, i) => one === inputs[i])
    )
      return known.prepared;
    const prepared = this.#prepare(stored).finally(() => (cached.staleAt = clock.now() + FRESH_MS));
    const cached: Cached = { inputs, prepared, staleAt: Infinity };
    this.#cache.set(stored.id, cached);
    return prepared;
  }

  forget(id: string): void {
    this.#cache.delete(id);
  }

  async #prepare(stored: StoredClassroom): Promise<PreparedStory> {
    const { history } = stored;
    const isOver =
      history.current.results !== null || this.#deps.registry.classroomOf(stored.id)?.act.ended === true;
    const lookups = await Promise.all(
      history.all.flatMap((act, index) =>
        shownRecordings(act).map(async (id): Promise<Lookup> => ({
          act,
          number: index + 1,
          id,
          header: await this.#headerOf(id),
        })),
      ),
    );
    const requests = new Map(lookups.map((lookup) => [lookup.id, requestFor(stored, lookup, isOver)]));
    await this.#waitBriefly(
      [...requests.values()].flatMap((one) => (one === null ? [] : this.#reviews.refresh(one))),
    );

    const runs = new Map(
      lookups.map((lookup) => [lookup.id, this.#runOf(lookup, requests.get(lookup.id) ?? null)]),
    );
    // The class may have moved on while this waited.
    const runOf = (recording: string): RunSource =>
      runs.get(recording) ?? { recording, system: '', workload: '', state: 'preparing', review: null };
    const sources = { stored, isOver, runOf };
    const opened = lookups.find(({ header }) => header)?.header?.opened ?? null;
    const hiddenPictures = history.all.flatMap(({ canvas }) =>
      canvas === undefined ? [] : hiddenPicturesOf(canvas),
    );
    const story = { id: stored.id, opened, isOver, chapters: chaptersOf(sources), hiddenPictures };
    const json = JSON.stringify(story);
    return { story, sources, json, gzip: gzipSync(strToU8(json), { level: 1, mtime: 0 }) };
  }

  #runOf({ act, id, header }: Lookup, request: ReviewRequest | null): RunSource {
    const { system = '', workload = '' } =
      header ?? act.results?.find(({ recording }) => recording === id) ?? {};
    const review = request && this.#reviews.get(request);
    const run = { recording: id, system, workload, review };
    if (header === undefined) return { ...run, state: 'gone' };
    if (header === null || review?.isDamaged === true) return { ...run, state: 'damaged' };
    return { ...run, state: request !== null && review === null ? 'preparing' : 'ready' };
  }

  async #headerOf(id: string): Promise<Lookup['header']> {
    try {
      const line = await this.#deps.registry.store.firstLine(id);
      return line === undefined ? undefined : readHeader(line);
    } catch (error) {
      if (error instanceof StoreError) return null;
      throw error;
    }
  }

  #waitBriefly(work: readonly Promise<void>[]): Promise<void> {
    return new Promise((resolve) => {
      const cancel = this.#deps.clock.after(WAIT_MS, resolve);
      void Promise.all(work).then(() => {
        cancel();
        resolve();
      });
    });
  }
}

/** Null where the classroom file has all that the story needs, or there is nothing to replay. */
function requestFor(
  { history }: StoredClassroom,
  { act, number, id, header }: Lookup,
  isOver: boolean,
): ReviewRequest | null {
  const isRunning = number === history.number && !isOver;
  if (!header || !needsReview(act, id, isRunning)) return null;
  const captions = history.captionsOf(number);
  const version = `${isRunning} ${captions?.scenes.length ?? 0} ${act.canvas?.picture.number ?? 0}`;
  return { recording: id, engine: header.engine, captions, version, isRunning };
}
