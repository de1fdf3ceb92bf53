import { isRoundOn, type Round } from '#shared/boards/stored-round.ts';
import { locationOf } from '#shared/classroom/recording-id.ts';
import type {
  ActChapter,
  FreePlayChapter,
  LessonChapter,
  OwnPart,
  OwnStory,
  Story,
} from '#shared/story/model.ts';
import { isActChapter, scopeOfChapter } from '#shared/story/chapter-scope.ts';
import type { RoundScope } from '#shared/story/round-scope.ts';
import { freePlayChapter, type RunSource } from '#shared/story/run-chapters.ts';
import type { PersonId } from '#server/clusters/seats/connection.ts';
import type { NodeAddress } from '../../state/classroom-state.ts';
import type { OwnParts, StorySources } from '../../teaching/round/act-story.ts';
import { storyOf } from '../../teaching/round/boards.ts';
import { ownMarksOf } from '../marks/row-views.ts';
import { pastQuestions } from '../past-questions.ts';

/** `runs`: what is known about each of their `replayedPlaces`, by recording. */
type Reader = {
  readonly stored: StorySources['stored'];
  readonly person: PersonId;
  readonly runs: ReadonlyMap<string, RunSource>;
};

/** The students' parts in one story. Its chapters are indexed once, so a part costs the same in a class of any size. */
export class OwnStories {
  readonly #sources: StorySources;
  readonly #id: string;
  readonly #chapters: readonly ActChapter[];
  readonly #indexes = new Map<ActChapter, OwnParts | undefined>();

  constructor(sources: StorySources, story: Story) {
    this.#sources = sources;
    this.#id = story.id;
    this.#chapters = story.chapters.filter(isActChapter);
  }

  /** Of a student's places, the last one in each lesson or free play that the story tells. */
  replayedPlaces(places: readonly NodeAddress[]): NodeAddress[] {
    const acts = new Set(this.#chapters.filter(isReplayed).map(({ act }) => act));
    return [...acts].flatMap((act) => placesIn(places, act).at(-1) ?? []);
  }

  /** A student's strokes, answers and marks. */
  of(reader: Reader): OwnStory {
    const { stored, person } = reader;
    const chapters = this.#chapters;
    const parts = chapters.flatMap((chapter) => this.#partIn(chapter, reader) ?? []);
    return {
      id: this.#id,
      name: stored.roster.nameOf(person) ?? '',
      painter: person,
      questions: pastQuestions(stored, { is: 'student', person }),
      marks: ownMarksOf(stored, person),
      questionsBefore: stored.roster.questionsBefore(person),
      parts,
      classSize: stored.roster.size,
      isPreparing: [...chapters, ...reader.runs.values()].some(({ state }) => state === 'preparing'),
    };
  }

  /** Where a part's round lies in its recording. Null unless its chapter has a revealed round. */
  scopeOf({ chapter: id, recording }: OwnPart): RoundScope | null {
    const chapter = this.#chapters.find((one) => one.id === id);
    const act = chapter && this.#sources.stored.history.all[chapter.act - 1];
    if (chapter === undefined || act === undefined || chapter.kind === 'lesson') return null;
    const sources = { ...this.#sources, act, number: chapter.act };
    return scopeOfChapter(chapter) ?? storyOf(act).scopeOf?.(sources, recording) ?? null;
  }

  #positionInAct(chapter: ActChapter): number {
    return this.#chapters.filter(({ act }) => act === chapter.act).indexOf(chapter);
  }

  #partIn(chapter: ActChapter, { stored, person, runs }: Reader): OwnPart | null {
    const places = placesIn(stored.roster.placesOf(person), chapter.act);
    const last = places.at(-1);
    if (last === undefined) return null;
    if (isReplayed(chapter)) {
      const run = runs.get(last.cluster);
      if (run === undefined || this.#chapterFor(run) !== chapter) return null;
      return replayedPart(chapter, last, run, stored.history.all[chapter.act - 1]?.round);
    }
    // A picture belongs to one cluster, and any other chapter to all of the act's.
    const inCluster = places.findLast(({ cluster }) => cluster === chapter.recording);
    if (inCluster === undefined && chapter.kind === 'round') return null;
    const place = chapter.kind === 'board' ? last : (inCluster ?? last);
    return { ...seatIn(chapter, place), ...this.#indexOf(chapter)?.(person, place) };
  }

  /** Free play that is over has a chapter for each system. Until then, its one chapter stands for all clusters. */
  #chapterFor({ recording, system, workload }: RunSource): ActChapter | undefined {
    const chapters = this.#chapters.filter(({ act }) => act === locationOf(recording).act);
    const results = this.#sources.stored.history.all[locationOf(recording).act - 1]?.results;
    const shown = results?.find((result) => result.system === system && result.workload === workload);
    return (
      chapters.find((chapter) => chapter.recording === shown?.recording) ??
      chapters.find((chapter) => shown === undefined || chapter.kind === 'lesson')
    );
  }

  #indexOf(chapter: ActChapter): OwnParts | undefined {
    const number = chapter.act;
    const act = this.#sources.stored.history.all[number - 1];
    if (act !== undefined && !this.#indexes.has(chapter)) {
      const index = this.#positionInAct(chapter);
      this.#indexes.set(chapter, storyOf(act).ownParts?.({ ...this.#sources, act, number }, chapter, index));
    }
    return this.#indexes.get(chapter);
  }
}

function isReplayed(chapter: ActChapter): chapter is LessonChapter | FreePlayChapter {
  return chapter.kind === 'lesson' || chapter.kind === 'free-play';
}

function placesIn(places: readonly NodeAddress[], act: number): NodeAddress[] {
  return places.filter(({ cluster }) => locationOf(cluster).act === act);
}

function seatIn({ id }: ActChapter, { cluster, node }: NodeAddress): OwnPart {
  return { chapter: id, recording: cluster, node };
}

function replayedPart(
  chapter: LessonChapter | FreePlayChapter,
  place: NodeAddress,
  run: RunSource,
  round: Round | undefined,
): OwnPart {
  const { state, system, workload, moments, tradeOff, verdicts = [] } = freePlayChapter(run, null, round);
  const requests = run.review?.requests.filter(({ operation }) => operation.node === place.node) ?? [];
  const results = isRoundOn(round, 'plain') ? round.state.results : null;
  const reasons = results?.[place.cluster]?.nodes[place.node]?.reasons;
  return {
    ...seatIn(chapter, place),
    ...(reasons && { reasons }),
    ...(run.recording !== chapter.recording && {
      cluster: { state, system, workload, moments, tradeOff, verdicts },
    }),
    ...(chapter.kind === 'free-play' && { requests }),
  };
}
