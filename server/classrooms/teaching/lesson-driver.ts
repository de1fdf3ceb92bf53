import type { Table } from '../../../shared/base/table.ts';
import type { Simulation } from '../../../shared/engine/api.ts';
import type { Entry } from '../../../shared/engine/command.ts';
import { Trace } from '../../../shared/scene/story/trace.ts';
import type { ClusterCommand } from '../../../shared/sim/command.ts';
import { isRight } from '../../../shared/teaching/answers.ts';
import type { AskedQuestion, ClusterGrade, QuestionRole } from '../../../shared/teaching/asked-question.ts';
import type { Fact } from '../../../shared/teaching/fact.ts';
import type { Evidence } from '../../../shared/teaching/facts.ts';
import {
  advance,
  applyGrades,
  canVoteAgain,
  review,
  voteAgain,
  type Graded,
  type LessonPosition,
} from '../../../shared/teaching/lesson-progress.ts';
import { predictionOf } from '../../../shared/teaching/lesson-questions.ts';
import { planOf, type LessonPlan } from '../../../shared/teaching/plan.ts';
import { indexOfRole } from '../../../shared/teaching/question-events.ts';
import type { RehearsalSummary } from '../../../shared/teaching/rehearsal-summary.ts';
import { faultPeriod } from '../../../shared/teaching/rehearsal.ts';
import { MAIN } from '../../../shared/teaching/scripts.ts';
import type { Clock } from '../../clock.ts';
import { engineOf, entriesOf } from '../../clusters/cluster-recording.ts';
import type { Cluster } from '../../clusters/cluster.ts';
import { Cancelled, isTransient, JobAborted } from '../../jobs/errors.ts';
import type { Jobs } from '../../jobs/pool.ts';
import { Retries } from '../../jobs/retries.ts';
import type { OtherRuns } from '../../jobs/tasks/grade.ts';
import { describeError, type Log } from '../../log.ts';
import { newSecret } from '../../secrets.ts';
import type { Store } from '../../stores/store.ts';
import type { LessonProgress } from '../state/lesson-progress.ts';
import type { QuestionLog } from '../state/question-log.ts';
import { Debriefs } from './debriefs.ts';
import { Grader, momentsOf, sinceAsked, type GradedCluster } from './grader.ts';
import type { LessonLibrary } from './lesson-library.ts';
import { ScriptPlayer } from './script-player.ts';

const UNDECIDED: ClusterGrade = { right: null, by: null };
/** For a rehearsal whose thread crashed or did not start, which may or may not happen again. */
const CRASH_ATTEMPTS_MAX = 3;

export interface DriverDeps {
  /** The number of the act that the lesson is. */
  readonly act: number;
  readonly progress: LessonProgress;
  readonly questions: QuestionLog;
  readonly library: LessonLibrary;
  /** A new group of the class's jobs. */
  readonly newJobs: () => Jobs;
  readonly store: Store;
  readonly clock: Clock;
  readonly log: Log;
  /** The students of this cluster have something new to see. */
  readonly onChange: (cluster: Cluster) => void;
  /** The rehearsal or a debrief is ready, so views must be published again. */
  readonly onResult: () => void;
}

/**
 * Gives the lesson of one act: it stores the teacher's moves, and a player for each cluster follows them. The caller makes
 * one move at a time. Moves throw StoreError, QueueFull and Cancelled.
 */
export class LessonDriver {
  readonly plan: LessonPlan;
  readonly act: number;
  readonly debriefs: Debriefs;
  /** Faults that screens try on their own copy of the cluster. They are not stored, and end with the slide. */
  whatIf: readonly ClusterCommand[] | null = null;
  readonly #deps: DriverDeps;
  readonly #jobs: Jobs;
  readonly #engine: number;
  readonly #grader: Grader;
  readonly #players = new Map<string, ScriptPlayer>();
  readonly #retries: Retries;
  /** The latest attempt, so that the teacher's moves do not wait for a retry. */
  #rehearsing: Promise<RehearsalSummary | null>;
  #rehearsal: RehearsalSummary | null = null;
  #position: LessonPosition;
  #repeats = 0;
  #traced: { readonly simulation: Simulation; readonly trace: Trace } | null = null;
  /** For clusters that have left the script: whether the `when` of a slide was true at its end; null while that is checked. */
  readonly #outcomes = new WeakMap<
    ScriptPlayer,
    { readonly slide: number; readonly holds: boolean | null }
  >();
  /** Outcomes are found one at a time. */
  #findingOutcomes: Promise<void> = Promise.resolve();

  constructor(position: LessonPosition, clusters: readonly Cluster[], deps: DriverDeps) {
    this.#deps = deps;
    this.#position = position;
    this.act = deps.act;
    this.plan = planOf(position.lesson);
    this.#jobs = deps.newJobs();
    this.#retries = new Retries(deps.clock);
    this.#engine = clusters[0] === undefined ? 0 : engineOf(clusters[0]);
    this.#grader = new Grader(deps.store, this.#jobs);
    this.debriefs = new Debriefs({
      plan: this.plan,
      store: deps.store,
      jobs: this.#jobs,
      clock: deps.clock,
      log: deps.log,
      reached: () => this.#position.reached,
      onResult: deps.onResult,
    });
    for (const cluster of clusters) this.add(cluster);
    this.#rehearsing = this.#startRehearsal(1);
  }

  get position(): LessonPosition {
    return this.#position;
  }

  /** How often the teacher has asked to see a slide's motion again. It is not stored: screens only watch it change. */
  get repeats(): number {
    return this.#repeats;
  }

  /** Null until bots have played the lesson. */
  get rehearsal(): RehearsalSummary | null {
    return this.#rehearsal;
  }

  /** In the order of the act's clusters. */
  get players(): ScriptPlayer[] {
    return [...this.#players.values()];
  }

  /** Whether some cluster is still on its way through one of the class's own scenes. */
  get isPlaying(): boolean {
    const slide = this.plan.slides[this.#position.reached];
    return slide?.spec.kind === 'scene' && slide.run === MAIN && this.players.some(({ isDone }) => !isDone);
  }

  /** Whether the class is at a question, and has seen nothing that follows it. */
  get isAtQuestion(): boolean {
    const kind = this.plan.slides[this.#position.reached]?.spec.kind;
    return kind === 'question' || kind === 'apply';
  }

  get canVoteAgain(): boolean {
    return canVoteAgain({ position: this.#position, questions: this.#deps.questions.current }, this.act);
  }

  /** Whether requests or faults have reached a cluster before the lesson began. */
  get isLobbyTouched(): boolean {
    return (
      this.#position.reached === 0 && this.players.some(({ progress }) => progress?.isDisturbed === true)
    );
  }

  playerOf(cluster: string): ScriptPlayer | null {
    return this.#players.get(cluster) ?? null;
  }

  /** The recent messages of the cluster on the wall. Tracing every cluster of a lecture would cost too much. */
  traceOf({ cluster }: ScriptPlayer): Trace {
    const { simulation } = cluster.sequencer;
    if (this.#traced?.simulation === simulation) return this.#traced.trace;
    this.#stopTracing();
    this.#traced = { simulation, trace: Trace.attach(simulation) };
    return this.#traced.trace;
  }

  /** One of the lesson's questions; null until it has been asked. */
  asked(kind: QuestionRole['kind']): AskedQuestion | null {
    const { current } = this.#deps.questions;
    return current.asked[indexOfRole(current, { act: this.act, kind }) ?? -1] ?? null;
  }

  /** The rehearsed runs that facts may name besides a cluster's own. */
  async otherRuns(): Promise<OtherRuns> {
    const played = (await this.#rehearsing)?.requests.keys() ?? [];
    return {
      lesson: this.plan.lesson,
      names: [...played].filter((name) => name !== MAIN),
      engine: this.#engine,
    };
  }

  /** Whether the `when` of the furthest slide is true in a cluster that has finished it. */
  holdsIn(player: ScriptPlayer): boolean {
    const { reached } = this.#position;
    const own = this.#outcomes.get(player);
    return own?.slide === reached ? own.holds === true : this.#rehearsal?.stills[reached]?.holds === true;
  }

  /** Whether a cluster has finished the furthest slide, and its outcome is known. */
  isSettled(player: ScriptPlayer): boolean {
    const own = this.#outcomes.get(player);
    return player.isDone && (own?.slide !== this.#position.reached || own.holds !== null);
  }

  /** Plays the lesson in a cluster, from where its recording stands. */
  add(cluster: Cluster): void {
    this.#players.get(cluster.id)?.stop();
    const player: ScriptPlayer = new ScriptPlayer({
      cluster,
      plan: this.plan,
      act: this.act,
      timeline: this.#position.timelines[cluster.id],
      position: () => this.#position,
      readEntries: () => entriesOf(this.#deps.store, cluster, this.#deps.clock),
      clock: this.#deps.clock,
      onChange: () => this.#playerChanged(player),
    });
    this.#players.set(cluster.id, player);
    if (this.#traced === null) this.traceOf(player);
    player.update();
  }

  applied(cluster: Cluster, entries: readonly Entry[]): void {
    this.#players.get(cluster.id)?.applied(entries);
  }

  tick(cluster: Cluster): void {
    this.#players.get(cluster.id)?.update();
  }

  async next(): Promise<void> {
    const { reached, shown } = this.#position;
    if (shown < reached) return this.#show(shown + 1);
    await this.#releaseHolds();
    if (this.isPlaying || reached + 1 >= this.plan.slides.length) return;
    await this.#advance(reached + 1, this.plan.slides[reached]?.stepsEnd ?? 0);
  }

  back(): Promise<void> {
    return this.#show(this.#position.shown - 1);
  }

  playAgain(): void {
    this.#repeats++;
  }

  skipCards(): void {
    for (const player of this.players) player.skipCards();
  }

  voteAgain(): Promise<void> {
    return this.#change((teaching, isPresent) => voteAgain(teaching, this.act, isPresent));
  }

  /** Jumps forwards or back. When it moves forwards, bots play the cards before step `firstCard`. */
  goToSlide(slide: number, firstCard: number): Promise<void> {
    return slide > this.#position.reached ? this.#advance(slide, firstCard) : this.#show(slide);
  }

  /** Everybody is graded by the rehearsal, that is, on the question as it was asked. Only a goal is each cluster's own. */
  async gradesFor(kind: QuestionRole['kind']): Promise<Graded> {
    const { lesson } = this.plan;
    if (kind === 'apply') return applyGrades(lesson, [...this.#players.keys()]);
    const question = predictionOf(lesson);
    const asked = this.asked('prediction');
    const rehearsal = await this.#rehearsing;
    const scripted = { right: rehearsal?.answer ?? null, by: rehearsal?.decidedBy ?? null };
    const isGoal = question.goal !== undefined;
    const grades: Table<ClusterGrade> = {};
    const open: GradedCluster[] = [];
    for (const player of this.players) {
      const { cluster } = player;
      if (isGoal) {
        const known = asked?.grades[cluster.id];
        grades[cluster.id] = known?.right === 0 ? known : UNDECIDED;
        if (known?.right !== 0) open.push(sinceAsked(cluster, asked?.askedAt));
        continue;
      }
      grades[cluster.id] = scripted;
      if (scripted.right !== null && !this.#hasOwnEnding(player)) continue;
      const faults =
        player.timeline === undefined ? this.#faultsIn(player) : (asked?.askedAt[cluster.id]?.at ?? 0);
      open.push({ cluster, period: { faults } });
    }
    const found = await this.#grader.grade(question, open, await this.otherRuns());
    const changed: string[] = [];
    for (const { cluster } of open) {
      const own = found[cluster.id];
      // A run that is too large to grade must not keep the class from its result.
      if (own === undefined) continue;
      if (isGoal || scripted.right === null) grades[cluster.id] = own;
      else if (own.right === null || !isRight(question, own.right, scripted.right)) changed.push(cluster.id);
    }
    return { grades, changed };
  }

  stop(): void {
    this.#jobs.cancel();
    this.#retries.stop();
    for (const player of this.players) player.stop();
    this.#stopTracing();
  }

  /** Whether a cluster has left the script and played it to the end. */
  #hasOwnEnding({ progress }: ScriptPlayer): boolean {
    if (progress === null || progress.next < this.plan.steps.length) return false;
    // Students' own decisions are meant to change the run.
    return this.plan.isByHand ? progress.isDisturbed : !progress.isExact;
  }

  #show(slide: number): Promise<void> {
    return this.#change((teaching, isPresent) => review(teaching, this.act, slide, isPresent));
  }

  async #advance(to: number, firstCard: number): Promise<void> {
    const { resultSlide } = this.plan;
    const { reached } = this.#position;
    const graded = reached < resultSlide && to >= resultSlide ? await this.gradesFor('prediction') : null;
    const clusters = momentsOf(this.players.map(({ cluster }) => cluster));
    const free =
      reached < resultSlide
        ? this.players.filter(({ isFree }) => isFree).map(({ cluster }) => cluster.id)
        : [];
    const move = { act: this.act, to, firstCard, clusters, free, graded };
    await this.#change((teaching, isPresent) => advance(teaching, move, isPresent));
  }

  async #change(change: Parameters<LessonProgress['change']>[1]): Promise<void> {
    let position = this.#position;
    await this.#deps.progress.change(this.act, (teaching, isPresent) => {
      const next = change(teaching, isPresent);
      position = next.position;
      return next;
    });
    this.#position = position;
    this.whatIf = null;
    for (const player of this.players) {
      if (player.timeline === position.timelines[player.cluster.id]) player.update();
      else this.add(player.cluster);
    }
  }

  async #releaseHolds(): Promise<void> {
    const paused = this.players.filter(({ cluster }) => cluster.sequencer.simulation.class.held);
    await Promise.allSettled(
      paused.map(({ cluster }) => cluster.submit({ kind: 'hold', held: false }, newSecret(16), false)),
    );
  }

  #playerChanged(player: ScriptPlayer): void {
    const { reached } = this.#position;
    const slide = this.plan.slides[reached];
    const when = slide?.spec.kind === 'scene' && slide.run === MAIN ? slide.spec.when : undefined;
    if (when !== undefined && player.isDone && player.progress?.isExact === false) {
      this.#outcomes.set(player, { slide: reached, holds: null });
      this.#queueOutcome(player, reached, when, 1);
    }
    // Starts the replay while other clusters are still playing.
    if (player.isDone) this.debriefs.of(player.cluster, reached + 1);
    this.#deps.onChange(player.cluster);
  }

  #queueOutcome(player: ScriptPlayer, slide: number, when: Fact, attempt: number): void {
    this.#findingOutcomes = this.#findingOutcomes.then(() => this.#findOutcome(player, slide, when, attempt));
  }

  /** Until this has finished, and if it fails, the slide claims no outcome for the cluster. */
  async #findOutcome(player: ScriptPlayer, slide: number, when: Fact, attempt: number): Promise<void> {
    const { cluster } = player;
    const isCurrent = (): boolean => slide === this.#position.reached && this.playerOf(cluster.id) === player;
    if (!isCurrent()) return;
    const settle = (holds: boolean): void => {
      if (!isCurrent()) return;
      this.#outcomes.set(player, { slide, holds });
      this.#deps.onChange(cluster);
    };
    try {
      const graded = { cluster, period: { faults: this.#faultsIn(player) } };
      const grades = await this.#grader.grade({ text: '', goal: when }, [graded]);
      settle(grades[cluster.id]?.right === 0);
    } catch (error) {
      if (error instanceof Cancelled) return;
      settle(false);
      if (attempt === 1) this.#deps.log.warn(describeError(error), "a scene's outcome could not be checked");
      if (isTransient(error))
        this.#retries.schedule(attempt, () => this.#queueOutcome(player, slide, when, attempt + 1));
    }
  }

  /** The script's period of faults, in the cluster's own time. */
  #faultsIn({ timeline }: ScriptPlayer): Evidence['faults'] {
    const { from, until } = faultPeriod(this.plan, MAIN);
    const offset = timeline?.offset ?? 0;
    return { from: from + offset, until: until + offset };
  }

  #startRehearsal(attempt: number): Promise<RehearsalSummary | null> {
    const rehearsing = this.#rehearse(attempt);
    void rehearsing.then(this.#deps.onResult);
    return rehearsing;
  }

  async #rehearse(attempt: number): Promise<RehearsalSummary | null> {
    const { library, log } = this.#deps;
    try {
      this.#rehearsal = await library.rehearsalOf(this.plan.lesson, this.#engine, this.#jobs);
    } catch (error) {
      if (error instanceof Cancelled) return null;
      // Without a rehearsal each cluster is graded by its own run.
      const retries = isTransient(error) || (!(error instanceof JobAborted) && attempt < CRASH_ATTEMPTS_MAX);
      if (!retries) log.error(describeError(error), 'a lesson could not be rehearsed');
      else {
        if (attempt === 1) log.warn(describeError(error), 'a lesson could not be rehearsed; retrying');
        this.#retries.schedule(attempt, () => {
          this.#rehearsing = this.#startRehearsal(attempt + 1);
        });
      }
    }
    return this.#rehearsal;
  }

  #stopTracing(): void {
    if (this.#traced !== null) this.#traced.simulation.world.observe = null;
    this.#traced = null;
  }
}
