import { lookUp } from '#shared/base/table.ts';
import { recordOf } from '#shared/boards/canvas/regions/task-records.ts';
import type { Round } from '#shared/boards/stored-round.ts';
import { groupBy } from '#shared/checker/history.ts';
import { locationOf } from '#shared/classroom/recording-id.ts';
import type {
  Chapter,
  ComparisonChapter,
  FreePlayChapter,
  LessonChapter,
  OwnPart,
  OwnStory,
  Story,
} from '#shared/story/model.ts';
import { indexRound, type RoundSource } from '#shared/story/round.ts';
import { freePlayChapter, type RunSource } from '#shared/story/run-chapters.ts';
import type { PersonId } from '../../../clusters/seats/connection.ts';
import type { NodeAddress } from '../../state/classroom-state.ts';
import { pastQuestions } from '../past-questions.ts';
import { boardStoryOf, roundsIn, type StorySources } from './sources.ts';

/** Looks up a student's strokes in one chapter. */
type StrokeIndex = (person: PersonId, node: NodeAddress['node']) => Partial<OwnPart>;

/** `runs`: what is known about each of their `replayedPlaces`, by recording. */
type Reader = {
  readonly stored: StorySources['stored'];
  readonly person: PersonId;
  readonly runs: ReadonlyMap<string, RunSource>;
};

/** The students' parts in one story. Its strokes are indexed once, so a part costs the same in a class of any size. */
export class OwnStories {
  readonly #sources: StorySources;
  readonly #story: Story;
  readonly #indexes = new Map<Chapter, StrokeIndex>();

  constructor(sources: StorySources, story: Story) {
    this.#sources = sources;
    this.#story = story;
  }

  /** Of a student's places, the last one in each lesson or free play that the story tells. */
  replayedPlaces(places: readonly NodeAddress[]): NodeAddress[] {
    const acts = new Set(this.#story.chapters.filter(isReplayed).map(({ act }) => act));
    return [...acts].flatMap((act) => placesIn(places, act).at(-1) ?? []);
  }

  /** A student's strokes, answers and marks. A stroke names its painter, so a shared node mixes nothing up. */
  of(reader: Reader): OwnStory {
    const { stored, person } = reader;
    const { id, chapters } = this.#story;
    const parts = chapters.flatMap((chapter) => this.#partIn(chapter, reader) ?? []);
    return {
      id,
      name: stored.roster.nameOf(person) ?? '',
      painter: person,
      questions: pastQuestions(stored, { is: 'student', person }),
      questionsBefore: stored.roster.questionsBefore(person),
      parts,
      isPreparing: [...chapters, ...reader.runs.values()].some(({ state }) => state === 'preparing'),
    };
  }

  #partIn(chapter: Chapter, { stored, person, runs }: Reader): OwnPart | null {
    const places = placesIn(stored.roster.placesOf(person), chapter.act);
    const last = places.at(-1);
    if (last === undefined) return null;
    if (isReplayed(chapter)) {
      const run = runs.get(last.cluster);
      if (run === undefined || this.#chapterFor(run) !== chapter) return null;
      return replayedPart(chapter, last, run, stored.history.all[chapter.act - 1]?.round);
    }
    if (chapter.kind === 'board') return this.#boardPart(chapter, person, last);
    const place = places.findLast(({ cluster }) => cluster === chapter.recording);
    if (place === undefined) return chapter.kind === 'round' ? null : seatIn(chapter, last);
    return { ...seatIn(chapter, place), ...this.#indexOf(chapter)(person, place.node) };
  }

  #boardPart(chapter: Chapter, person: PersonId, place: NodeAddress): OwnPart | null {
    const act = this.#sources.stored.history.all[chapter.act - 1];
    if (act?.round === undefined) return null;
    const index = this.#story.chapters.filter((one) => one.act === chapter.act).indexOf(chapter);
    return {
      ...seatIn(chapter, place),
      content: boardStoryOf(act)?.ownPart(act.round, index, person, place),
    };
  }

  /** Free play that is over has a chapter for each system. Until then, its one chapter stands for all clusters. */
  #chapterFor({ recording, system, workload }: RunSource): Chapter | undefined {
    const chapters = this.#story.chapters.filter(({ act }) => act === locationOf(recording).act);
    const results = this.#sources.stored.history.all[locationOf(recording).act - 1]?.results;
    const shown = results?.find((result) => result.system === system && result.workload === workload);
    return (
      chapters.find((chapter) => chapter.recording === shown?.recording) ??
      chapters.find((chapter) => shown === undefined || chapter.kind === 'lesson')
    );
  }

  #indexOf(chapter: Chapter): StrokeIndex {
    const index = this.#indexes.get(chapter) ?? this.#buildIndex(chapter);
    this.#indexes.set(chapter, index);
    return index;
  }

  #buildIndex(chapter: Chapter): StrokeIndex {
    if (chapter.kind === 'comparison') return this.#indexComparison(chapter);
    const round =
      chapter.kind === 'round' ? this.#roundOf(chapter, chapter.round?.picture.number) : undefined;
    if (round === undefined) return () => ({});
    const partOf = indexRound(round);
    const { tasks } = this.#sources.stored.history.all[chapter.act - 1] ?? {};
    const { plans = {} } = recordOf(tasks, round.record.picture.number) ?? {};
    return (person, node) => {
      const plan = lookUp(plans, person);
      return { ...partOf(person, node), ...(plan !== undefined && { plan }) };
    };
  }

  #indexComparison(chapter: ComparisonChapter): StrokeIndex {
    const { strokeOutcomes } = this.#sources.stored.history.all[chapter.act - 1] ?? {};
    if (strokeOutcomes?.picture !== chapter.comparison.picture.number) return () => ({});
    const strokes = this.#roundOf(chapter, strokeOutcomes.picture)?.record.result.strokes ?? [];
    const groups = new Map(strokes.toReversed().map(([, group, , , , painter]) => [painter, group]));
    const byPainter = groupBy(strokeOutcomes.strokes, ({ painter }) => painter);
    return (person) => {
      const group = groups.get(person) ?? '';
      return {
        outcomes: (byPainter.get(person) ?? []).map(({ cell, outcomes }) => ({ cell, group, outcomes })),
      };
    };
  }

  #roundOf({ act: number, recording }: Chapter, picture: number | undefined): RoundSource | undefined {
    const act = this.#sources.stored.history.all[number - 1];
    const rounds = act === undefined ? [] : roundsIn(this.#sources, act, this.#sources.runOf(recording));
    return rounds.find(({ record }) => record.picture.number === picture);
  }
}

function isReplayed(chapter: Chapter): chapter is LessonChapter | FreePlayChapter {
  return chapter.kind === 'lesson' || chapter.kind === 'free-play';
}

function placesIn(places: readonly NodeAddress[], act: number): NodeAddress[] {
  return places.filter(({ cluster }) => locationOf(cluster).act === act);
}

function seatIn({ id }: Chapter, { cluster, node }: NodeAddress): OwnPart {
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
  const results = round?.board === 'plain' ? (round as Round<'plain'>).state.results : null;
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
