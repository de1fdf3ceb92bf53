import { failInvariant } from '#shared/base/assert.ts';
import { locationOf } from '#shared/classroom/recording-id.ts';
import type { Header } from '#shared/engine/header.ts';
import { readHeader } from '#shared/recording/read.ts';
import { isRevealed } from '#shared/round/phases.ts';
import { seenSlides } from '#shared/story/lesson-stills.ts';
import type { Story } from '#shared/story/model.ts';
import { playedRounds, type RunSource } from '#shared/story/run-chapters.ts';
import { RecentMap } from '#server/base/recent-map.ts';
import type { Act, NodeAddress } from '#server/classrooms/state/classroom-state.ts';
import type { StoredClassroom } from '#server/classrooms/state/stored-classroom.ts';
import { chaptersOf } from '#server/classrooms/views/story/class-story.ts';
import { OwnStories } from '#server/classrooms/views/story/own-story.ts';
import { hiddenPicturesIn, needsReview, shownRecordings } from '#server/classrooms/views/story/sources.ts';
import type { Registry } from '#server/registry/registry.ts';
import { StoreError } from '#server/stores/store.ts';
import { jsonResponse } from '../json-response.ts';
import type { ApiResponse } from '../route.ts';
import { RunReviews, type Asker, type ReviewRequest, type RunReviewDeps } from './run-reviews.ts';

export interface StoryDeps extends Omit<RunReviewDeps, 'store'> {
  readonly registry: Registry;
}

/** A story, ready to be sent to a whole class. */
export type PreparedStory = {
  /** All that it was built from, to be compared by identity. */
  readonly inputs: readonly unknown[];
  /** Without the class's name, which the holder of a story link may not read. */
  readonly story: Story;
  /** For the class's members: the story with that name. */
  readonly response: ApiResponse;
  readonly ownStories: OwnStories;
  /** The clusters of a student's places, by recording. Those that the story does not show are replayed on demand. */
  readonly runsOf: (places: readonly NodeAddress[]) => Promise<ReadonlyMap<string, RunSource>>;
};

type Cached = {
  readonly urgentInputs: readonly unknown[];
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
    const urgentInputs = urgentInputsOf(stored);
    const last = this.#cache.get(stored.id);
    const known = last !== undefined && areSame(last.urgentInputs, urgentInputs) ? last : undefined;
    if (known !== undefined && clock.now() < known.staleAt) return known.prepared;
    const prepared = this.#prepare(stored, known?.prepared).finally(
      () => (cached.staleAt = clock.now() + FRESH_MS),
    );
    const cached: Cached = { urgentInputs, prepared, staleAt: Infinity };
    this.#cache.set(stored.id, cached);
    return prepared;
  }

  forget(id: string): void {
    this.#cache.delete(id);
  }

  /** Looks at the recordings again, and keeps the `previous` story if nothing has changed. */
  async #prepare(stored: StoredClassroom, previous?: Promise<PreparedStory>): Promise<PreparedStory> {
    const before = await previous?.catch(() => undefined);
    const { history } = stored;
    const isOver = isClassOver(this.#deps.registry, stored);
    const shown = await this.#replay(stored, history.all.flatMap(shownRecordings), isOver, 'story');
    const inputs = [
      ...[history.all, isOver, stored.headcount, ...urgentInputsOf(stored)],
      ...shown.flatMap(({ run }) => [run.state, run.review]),
    ];
    if (before !== undefined && areSame(before.inputs, inputs)) return before;

    const runs = new Map(shown.map(({ run }) => [run.recording, run]));
    // The class may have moved on while this waited.
    const runOf = (recording: string): RunSource =>
      runs.get(recording) ?? { recording, system: '', workload: '', state: 'preparing', review: null };
    const sources = { stored, isOver, runOf };
    const opened = shown.find(({ header }) => header)?.header?.opened ?? null;
    const hiddenPictures = hiddenPicturesIn(history.all);
    const students = stored.headcount;
    const story = { id: stored.id, students, opened, isOver, chapters: chaptersOf(sources), hiddenPictures };
    const runsOf: PreparedStory['runsOf'] = async (places) => {
      const clusters = places.map(({ cluster }) => cluster);
      const others = await this.#replay(
        stored,
        clusters.filter((id) => !runs.has(id)),
        isOver,
        'student',
      );
      const own = [...clusters.flatMap((id) => runs.get(id) ?? []), ...others.map(({ run }) => run)];
      return new Map(own.map((run) => [run.recording, run]));
    };
    return {
      inputs,
      story,
      response: jsonResponse({ ...story, name: stored.details.current.name ?? undefined }),
      ownStories: new OwnStories(sources, story),
      runsOf,
    };
  }

  /** Starts the replays that are due, and gives them a moment to finish. */
  async #replay(
    stored: StoredClassroom,
    recordings: readonly string[],
    isOver: boolean,
    askedBy: Asker,
  ): Promise<{ readonly header: Lookup['header']; readonly run: RunSource }[]> {
    const lookups = await Promise.all(
      recordings.map(async (id) => {
        const { act: number } = locationOf(id);
        const act = stored.history.all[number - 1] ?? failInvariant('a recording belongs to an act');
        const lookup = { act, number, id, header: await this.#headerOf(id) };
        return { lookup, request: requestFor(stored, lookup, isOver) };
      }),
    );
    const replays = lookups.flatMap(({ request }) =>
      request === null ? [] : this.#reviews.refresh(request, askedBy),
    );
    if (replays.length > 0) await this.#waitBriefly(replays);
    return lookups.map(({ lookup, request }) => ({
      header: lookup.header,
      run: this.#runOf(lookup, request),
    }));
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

/** A class's results are stored a moment after it has ended. */
export function isClassOver(registry: Registry, { id, history }: StoredClassroom): boolean {
  return history.current.results !== null || registry.classroomOf(id)?.act.ended === true;
}

/**
 * What changes a story at once, such as a reveal or a hidden picture. Students' votes and merges wait until it is stale,
 * or each of them would build it again.
 */
function urgentInputsOf({
  history,
  questions,
  lesson,
  details,
  marking,
  sequence,
}: StoredClassroom): unknown[] {
  return [
    details.current.name,
    marking.current,
    sequence.entries,
    ...history.all.flatMap(({ round, rounds = [], comparison, results }) => [
      round?.number,
      round?.phase,
      // A reveal's results are stored a moment after it.
      round !== undefined && isRevealed(round.phase) && round.state,
      playedRounds(rounds).length,
      comparison,
      results,
    ]),
    hiddenPicturesIn(history.all).join(),
    ...questions.current.asked.filter(({ is }) => is !== 'open'),
    lesson.position,
  ];
}

function areSame(a: readonly unknown[], b: readonly unknown[]): boolean {
  return a.length === b.length && a.every((one, i) => one === b[i]);
}

/** Null where the classroom file has all that the story needs, or there is nothing to replay. */
function requestFor(
  { history, questions }: StoredClassroom,
  { act, number, id, header }: Lookup,
  isOver: boolean,
): ReviewRequest | null {
  const isRunning = number === history.number && !isOver;
  if (!header || !needsReview(act, id, isRunning)) return null;
  const captions = history.captionsOf(number);
  const position = id === act.clusters[0] ? history.positionOf(number) : null;
  const seen = position && seenSlides(position, questions.current, number);
  const slides = seen?.slides.map(({ index }) => index).join() ?? captions?.scenes.length ?? 0;
  const version = `${isRunning} ${slides} ${act.round?.number ?? 0}`;
  return { recording: id, engine: header.engine, captions, seen, version, isRunning };
}
