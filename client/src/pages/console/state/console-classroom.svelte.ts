import { SvelteSet } from 'svelte/reactivity';
import type { ReadySetup } from '#shared/boards/boards.ts';
import { liveRoundOf } from '#shared/lessons/courses.ts';
import type { SkillId } from '#shared/practice/skill-ids.ts';
import type { PaintingSteps } from '#shared/boards/canvas/painting-steps.ts';
import type { GroupCount } from '#shared/round/groups.ts';
import { foregroundOf, type Foreground } from '#shared/teaching/foreground.ts';
import type { ClassOverview } from '#shared/wire/class-overview.ts';
import { ClassroomState } from '#client/src/live/classroom.svelte.ts';
import { ConnectionState } from '#client/src/live/connection.svelte.ts';
import type { Connection } from '#client/src/net/connection.ts';
import { readStorage, writeStorage } from '#client/src/ui/storage.ts';
import { alwaysShowsAllControls } from '#client/src/ui/site.ts';
import { paceSlowMotions } from './slow-motion-pace.ts';
import { ConsolePlan } from './plan/class-plan.svelte.ts';
import { ConsoleSequence } from './plan/class-sequence.svelte.ts';
import { ClassSlides } from './plan/class-slides.svelte.ts';
import type { ControlGroup } from './control-groups.ts';
import { Cues } from './cues.svelte.ts';
import { Drawer } from './drawer.svelte.ts';
import { Presses } from './presses.svelte.ts';
import type { SeatedStudent } from './roster.ts';
import { LessonControls } from './lesson-controls.svelte.ts';
import { fetchOverview } from '#client/src/net/overview.ts';

/** The console's dialogs. */
export type Overlay =
  | 'join'
  | 'connection-help'
  | 'cut'
  | 'groups'
  | 'slow-motion'
  | 'links'
  | 'keys'
  | 'act'
  | 'free-play'
  | 'five-nodes'
  | 'ask'
  | 'ask-about-slide'
  | 'case'
  | 'extra-time'
  | 'kill'
  | 'end'
  | 'finish'
  | 'menu'
  | 'lessons'
  | 'overview'
  | 'private-link';

/** The wall beside the teacher's notes, or the wall alone for a screen that the projector mirrors. */
export type View = 'presenter' | 'mirror';

/** Console state that persists across clusters and acts. */
export class ConsoleClassroom extends ClassroomState {
  readonly code: string;
  readonly connection: ConnectionState;
  readonly presses: Presses;
  readonly cues: Cues;
  readonly plan: ConsolePlan;
  readonly slides: ClassSlides;
  readonly sequence: ConsoleSequence;
  readonly lessonControls: LessonControls;
  readonly drawer = new Drawer();
  /** The rounds and tasks that the large button has repeated. It does not insist on them again. */
  readonly repeated = new SvelteSet<string>();
  overlay: Overlay | null = $state(null);
  /** The skill with which the dialog for a practice case opens. Null leaves the choice to the dialog. */
  caseSkill: SkillId | null = null;
  /** The student whom the teacher is about to erase. The dialog outlasts their row in the roster. */
  erasing: SeatedStudent | null = $state.raw(null);
  readonly fetchOverview: () => Promise<ClassOverview>;
  /** Whether the teacher has opened the controls that most classes do not need. Played alone, they open the console. */
  showsAllControls = $state(alwaysShowsAllControls());
  controlGroup: ControlGroup = $state('faults');
  /** Whether commands go to all clusters or only to the one in view. */
  reach: 'all' | 'one' = $state('all');
  /** The lesson being given; null in free play and after the class. */
  readonly lesson = $derived(
    this.slide === null || this.notes === null || this.summary?.ended === true
      ? null
      : { slide: this.slide, notes: this.notes },
  );
  readonly foreground: Foreground = $derived(foregroundOf(this.activities, { role: 'instructor' }));
  /** The ID of the lesson or live round on the wall. */
  readonly currentPart: string | null = $derived(
    this.slide?.lesson.id ?? liveRoundOf(this.roundMode)?.id ?? null,
  );
  /** Nobody has ever joined, so the teacher may be a visitor without a class. */
  readonly hasNoClass = $derived(this.summary?.students === 0 && this.summary.absent === undefined);
  #view: View = $state('presenter');

  constructor(code: string, connection: Connection, secret: () => string) {
    super();
    this.code = code;
    this.connection = new ConnectionState(connection);
    this.fetchOverview = () => fetchOverview(code, secret());
    this.presses = new Presses(connection);
    this.cues = new Cues(connection, this.presses);
    this.plan = new ConsolePlan(this, connection, secret);
    this.slides = new ClassSlides(this, connection, secret);
    this.sequence = new ConsoleSequence(this, connection);
    this.lessonControls = new LessonControls(this, this.cues, connection);
    paceSlowMotions(connection);
    if (readStorage(`view:${code}`, 'tab') === 'mirror') this.#view = 'mirror';
  }

  /** The view that the teacher has chosen. It survives a reload, which must not put the notes on a mirrored screen. */
  get view(): View {
    return this.#view;
  }

  set view(view: View) {
    this.#view = view;
    // The class must not see what the teacher had open.
    this.#closeControls();
    writeStorage(`view:${this.code}`, view, 'tab');
  }

  /** The class sees this screen, so it shows the wall. */
  get isPresenting(): boolean {
    return this.#view === 'mirror';
  }

  showsControlGroup(group: ControlGroup): boolean {
    return this.showsAllControls && this.controlGroup === group;
  }

  /** A dialog's close event arrives late, possibly after another dialog has opened. */
  setOverlay(overlay: Overlay, isOpen: boolean): void {
    if (isOpen) this.overlay = overlay;
    else if (this.overlay === overlay) this.overlay = null;
  }

  chooseCase(skill: SkillId | null): void {
    this.caseSkill = skill;
    this.overlay = 'case';
  }

  /** Starts the next act with a ready set-up, in one cluster of the class's size. */
  startSetup(
    { id }: Pick<ReadySetup, 'id'>,
    groups: GroupCount = 2,
    steps?: PaintingSteps,
  ): Promise<boolean> {
    return this.cues.readySetup(id, groups, steps);
  }

  /** Makes room for a lesson that has just started. */
  showLesson(): void {
    this.setOverlay('lessons', false);
    this.setOverlay('overview', false);
    this.#closeControls();
  }

  /** Says on the wall that the class is saved, and leads to the private link and the marks, which a mirrored screen must not show. */
  async finishForToday(): Promise<void> {
    this.overlay = null;
    if ((await this.cues.savedNotice()) && !this.isPresenting) this.overlay = 'finish';
  }

  /** Leaves an earlier screen, and any earlier step of the round or lesson that Back has passed on the way there. */
  async returnToPresent(): Promise<void> {
    if (this.steps?.shown != null) await this.cues.lookBack(null);
    await this.lessonControls.returnToReached();
    if (this.sequence.lookingAt !== null) await this.sequence.show(null);
  }

  /** Whether commands go to every cluster of the act. */
  get isEverywhere(): boolean {
    return this.isMany && this.reach === 'all';
  }

  #closeControls(): void {
    this.showsAllControls = alwaysShowsAllControls();
    this.drawer.panel = null;
  }
}
