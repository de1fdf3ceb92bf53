import type { Lesson } from '#shared/teaching/lesson.ts';
import { loadLanguage } from '#shared/text/scope.ts';
import type { Overflow } from '#shared/wire/classroom.ts';
import type { Clock } from '#server/base/clock.ts';
import { hashSecret, newSecret } from '#server/base/secrets.ts';
import type { Store } from '#server/stores/store.ts';
import { ActHistory, lessonState } from './act-history.ts';
import { ClassDetails } from './class-details.ts';
import { ClassroomFile, type Admit } from './classroom-file.ts';
import type { Act, ClassroomState } from './classroom-state.ts';
import { DecisionLimit } from './decision-limit.ts';
import { InstructorKeys } from './instructor-keys.ts';
import { LessonProgress } from './lesson-progress.ts';
import { lessonsOf } from './lesson-table.ts';
import { ClassMarking } from './marks/class-marking.ts';
import { earlierMarkingOf } from './migrations/earlier-marking.ts';
import { DEFAULT_MARKING } from './marks/marking.ts';
import { withFirstAttempts } from './marks/repeated-questions.ts';
import { studentRowsOf } from './marks/rows.ts';
import { MeetingLog } from './meetings/meeting-log.ts';
import { ClassPlan } from './plan/class-plan.ts';
import { followClass } from './plan/follow-class.ts';
import { QuestionLog } from './question-log.ts';
import { Roster } from './roster.ts';
import { ClassSequence } from './sequence/class-sequence.ts';
import { followSequence } from './sequence/follow-sequence.ts';
import { EMPTY_SEQUENCE } from './sequence/stored-sequence.ts';
import { WallSettings } from './wall-settings.ts';

/** The sections of one classroom file. Every change throws StoreError if it cannot be written, and then has no effect. */
export class StoredClassroom {
  readonly roster: Roster;
  readonly keys: InstructorKeys;
  readonly details: ClassDetails;
  readonly wall: WallSettings;
  readonly decisionLimit: DecisionLimit;
  readonly plan: ClassPlan;
  readonly sequence: ClassSequence;
  readonly history: ActHistory;
  readonly questions: QuestionLog;
  readonly lesson: LessonProgress;
  readonly meetings: MeetingLog;
  readonly marking: ClassMarking;
  readonly #file: ClassroomFile;

  private constructor(file: ClassroomFile) {
    this.#file = file;
    this.roster = new Roster(file);
    this.keys = new InstructorKeys(file);
    this.details = new ClassDetails(file);
    this.wall = new WallSettings(file);
    this.decisionLimit = new DecisionLimit(file);
    this.plan = new ClassPlan(file);
    this.sequence = new ClassSequence(file);
    this.history = new ActHistory(file);
    this.questions = new QuestionLog(file);
    this.lesson = new LessonProgress(file);
    this.meetings = new MeetingLog(file);
    this.marking = new ClassMarking(file);
  }

  /** A new classroom with one cluster. Nothing is written before `save`. */
  static create(
    store: Store,
    id: string,
    code: string,
    overflow: Overflow = 'refuse',
    lesson: Lesson | null = null,
    kind: Pick<Act, 'setup' | 'paintingSteps' | 'played'> = {},
    wall: Pick<ClassroomState, 'language'> = {},
    unchecked?: readonly string[],
  ): { stored: StoredClassroom; secret: string } {
    const secret = newSecret(32);
    const { label, position } = lessonState(lesson, unchecked);
    const file = new ClassroomFile(store, id, {
      code,
      secret: hashSecret(secret),
      offered: [],
      namesShown: false,
      joinUrl: null,
      ...wall,
      acts: [{ clusters: [id], overflow, ref: null, results: null, lesson: label, ...kind }],
      sequence: EMPTY_SEQUENCE,
      questions: { asked: [], shown: null },
      marking: DEFAULT_MARKING,
      meetings: [],
      earlierGoals: {},
      lesson: position,
      highestPerson: 0,
      students: new Map(),
      former: new Map(),
      blocked: new Set(),
    });
    const stored = new StoredClassroom(file);
    stored.plan.beginFirstAct();
    return { stored, secret };
  }

  /** Null if the file is missing or cannot be parsed. */
  static async load(store: Store, id: string, admit?: Admit): Promise<StoredClassroom | null> {
    const file = await ClassroomFile.load(store, id, admit);
    if (file === null) return null;
    // Views, grades and stories word a lesson without waiting.
    for (const language of lessonLanguagesOf(file.state)) await loadLanguage(language);
    const stored = new StoredClassroom(file);
    if (file.state.marking === null) {
      file.migrate((state) => withFirstAttempts(state, 0));
      file.migrate((state) => ({ ...state, marking: earlierMarkingOf(stored) }));
    }
    return stored;
  }

  /** The classroom's ID: that of its first recording. */
  get id(): string {
    return this.#file.id;
  }

  get code(): string {
    return this.#file.state.code;
  }

  /** How many rows its marks have, so a student who has joined twice counts once. */
  get headcount(): number {
    return studentRowsOf(this.roster, this.marking.current).all.length;
  }

  /** Call it before the class is taught. From then on, every write also updates the plan's rows and the sequence. */
  follow(clock: Clock): void {
    this.#file.completeChanges((before, after) => {
      const now = Math.round(clock.wall());
      return followSequence(before, followClass(before, after, now), now);
    });
  }

  /** Sets the listener that is called whenever any section has changed. */
  onChange(listener: () => void): void {
    this.#file.onChange(listener);
  }

  save(): Promise<void> {
    return this.#file.change((state) => ({ ...state }));
  }

  /** Writes what is queued and accepts no more changes: another server may own the file from now on. */
  close(): Promise<void> {
    return this.#file.close();
  }
}

function lessonLanguagesOf(state: ClassroomState): Set<string> {
  return new Set(lessonsOf(state).flatMap(({ language }) => language ?? []));
}
