import { readHeader } from '#shared/recording/read.ts';
import type { Entry } from '#shared/sequence/entries.ts';
import { seenSlides, stillsOf } from '#shared/story/lesson-stills.ts';
import type { ActChapter } from '#shared/story/model.ts';
import { UNREADABLE_RUN } from '#shared/story/review-run.ts';
import type { RunSource } from '#shared/story/run-chapters.ts';
import { isOwnQuestion } from '#shared/teaching/questions/question-events.ts';
import type { EarlierContent } from '#shared/wire/sequence.ts';
import { isJobError } from '#server/jobs/errors.ts';
import type { Jobs } from '#server/jobs/pool.ts';
import type { Store } from '#server/stores/store.ts';
import { actOfQuestion } from '../state/class-parts.ts';
import type { StoredEntry } from '../state/sequence/stored-sequence.ts';
import type { StoredClassroom } from '../state/stored-classroom.ts';
import type { LessonLibrary } from '../teaching/lesson-library.ts';
import { NO_PICTURE } from '../teaching/quiz/quizzes.ts';
import { pastQuestions } from './past-questions.ts';
import { message, type Message } from './publisher.ts';
import { watcherQuestion } from './question-view.ts';
import { watcherCase, quizOf } from './quiz-view.ts';
import { entryViewOf, isActUnfinished, pictureOf } from './sequence-view.ts';
import { actChaptersOf } from './story/act-chapters.ts';
import { isActEntry, type ActEntry } from './story/chapter-entries.ts';
import { hiddenPicturesIn } from './story/sources.ts';

export interface EarlierScreenDeps {
  readonly stored: StoredClassroom;
  readonly store: Store;
  readonly jobs: Jobs;
  readonly library: LessonLibrary;
}

const TITLE: EarlierContent = { kind: 'title' };
const PRESENT = message('earlier-screen', { screen: null });

/** What the wall shows while the teacher looks back. A round or lesson is drawn from the class's story. */
export class EarlierScreen {
  readonly #deps: EarlierScreenDeps;
  /** What is known of the first recording of the act that is looked at. */
  #run: RunSource | null = null;
  /** A chapter reads every vote of its act, so it is built again only when one of `inputs` has changed. */
  #result: { readonly inputs: readonly unknown[]; readonly content: EarlierContent } | null = null;
  #results = 0;

  constructor(deps: EarlierScreenDeps) {
    this.#deps = deps;
  }

  /** Call it when the position has changed. Until it resolves, a round or lesson has only its title. Throws StoreError. */
  async prepare(): Promise<void> {
    const { sequence, history } = this.#deps.stored;
    const { entry } = sequence.lookingAt ?? {};
    if (entry === undefined || !isActEntry(entry)) return;
    const [recording = ''] = history.all[entry.act - 1]?.clusters ?? [];
    const run = await this.#runOf(recording, entry.act);
    if (sequence.lookingAt?.entry.act === entry.act) this.#run = run;
  }

  view(): Message {
    const { stored } = this.#deps;
    const { lookingAt } = stored.sequence;
    if (lookingAt === null) return PRESENT;
    const { entry, step } = lookingAt;
    const screen = { entry: withoutFile(entryViewOf(stored, entry)), step, content: this.#contentOf(entry) };
    // A chapter is large, and its count identifies it.
    const key = screen.content.kind === 'result' ? { ...screen, content: this.#results } : screen;
    return message('earlier-screen', { screen }, JSON.stringify(key));
  }

  #contentOf(entry: StoredEntry): EarlierContent {
    const { stored } = this.#deps;
    if (entry.kind === 'question') return questionContent(stored, entry.number - 1);
    if (!isActEntry(entry)) return TITLE;
    if (entry === stored.sequence.actEntry && isActUnfinished(stored)) return { kind: 'running' };
    const run = this.#run;
    const act = stored.history.all[entry.act - 1];
    if (run === null || run.recording !== act?.clusters[0] || run.state === 'gone') return TITLE;
    const inputs = [entry, run, act, stored.marking.current, hiddenPicturesIn(stored.history.all).join()];
    if (this.#result === null || this.#result.inputs.some((input, i) => input !== inputs[i])) {
      const chapter = chapterOf(stored, entry, run);
      this.#result = { inputs, content: chapter === undefined ? TITLE : { kind: 'result', chapter } };
      this.#results++;
    }
    return this.#result.content;
  }

  async #runOf(recording: string, act: number): Promise<RunSource> {
    const { stored, store, jobs, library } = this.#deps;
    const header = readHeader((await store.firstLine(recording)) ?? '');
    if (header === null) return { recording, system: '', workload: '', state: 'gone', review: null };
    const run = { recording, system: header.system, workload: header.workload, state: 'ready' } as const;
    const position = stored.history.positionOf(act);
    if (position === null) return { ...run, review: null };
    try {
      const rehearsal = await library.rehearsalOf(position.lesson, header.engine, jobs);
      const seen = seenSlides(position, stored.questions.current, act);
      const stills = rehearsal === null ? {} : stillsOf(seen, rehearsal);
      return { ...run, review: { ...UNREADABLE_RUN, isDamaged: false, stills } };
    } catch (error) {
      // The lesson's result and summary then have their words alone.
      if (isJobError(error)) return { ...run, review: null };
      throw error;
    }
  }
}

/** Anybody with the class's code can open a wall, and the name of the teacher's PDF is private. */
function withoutFile(entry: Entry): Entry {
  if (entry.kind === 'pages') return { id: entry.id, at: entry.at, kind: 'slides', title: entry.title };
  if (entry.kind !== 'question') return entry;
  const { pdf: _, ...question } = entry;
  return question;
}

/** A question keeps the state in which the class left it, so an answer that was never shown stays hidden. */
function questionContent(stored: StoredClassroom, index: number): EarlierContent {
  const asked = stored.questions.judged(index);
  if (asked === null) return TITLE;
  const { key, practice } = asked;
  if (key !== undefined && practice !== undefined)
    return { kind: 'case', case: watcherCase({ index, asked, key }, practice, stored, false) };
  const question = watcherQuestion({ index, asked }, stored, [], false);
  const quiz = key !== undefined && {
    quiz: quizOf({ index, asked, key }, stored, NO_PICTURE, asked.is === 'graded'),
  };
  return { kind: 'question', question: { ...question, is: asked.is, ...quiz } };
}

/** Only the entry's own act is told. Of several pictures, the last one has the entry's result. */
function chapterOf(stored: StoredClassroom, entry: ActEntry, run: RunSource): ActChapter | undefined {
  const runOf = (recording: string): RunSource => ({
    ...run,
    recording,
    ...(recording !== run.recording && { review: null }),
  });
  const acts = stored.history.all;
  const questions = pastQuestions(
    stored,
    { is: 'instructor', names: false },
    (asked) => !isOwnQuestion(asked) && actOfQuestion(asked, acts) === acts[entry.act - 1],
  );
  const picture = entry.kind === 'round' ? pictureOf(stored, entry) : undefined;
  return actChaptersOf({ stored, isOver: false, runOf }, entry.act, questions)
    .filter(({ entries }) => entries?.includes(entry.id))
    .find(
      (chapter) =>
        chapter.kind !== 'round' || (chapter.round !== null && chapter.round.picture.number === picture),
    );
}
