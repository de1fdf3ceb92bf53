import type { Simulation } from '#shared/engine/api.ts';
import type { Entry } from '#shared/engine/command.ts';
import { Trace } from '#shared/scene/message-sequence/trace.ts';
import type { ClusterCommand } from '#shared/sim/command.ts';
import type { AskedQuestion, QuestionRole } from '#shared/teaching/questions/asked-question.ts';
import type { JudgedQuestion } from '#shared/teaching/questions/corrected-key.ts';
import { askedExercise, type AskedExercise } from '#shared/teaching/exercises/exercise.ts';
import {
  forkAround,
  forkQuestionIndex,
  pathOf,
  type Fork,
  type GivenLesson,
} from '#shared/teaching/planning/forks.ts';
import {
  advance,
  canVoteAgain,
  playBranch,
  review,
  voteAgain,
  type LessonPosition,
} from '#shared/teaching/progress/lesson-progress.ts';
import { planOf, type LessonPlan } from '#shared/teaching/planning/plan.ts';
import { indexOfRole } from '#shared/teaching/questions/question-events.ts';
import type { RehearsalSummary } from '#shared/teaching/rehearsal/rehearsal-summary.ts';
import { applyGrades } from '#shared/teaching/slides/apply.ts';
import { isOwnScene } from '#shared/teaching/slides/builder.ts';
import type { Graded } from '#shared/teaching/slides/kind.ts';
import { isVotingSlide } from '#shared/teaching/slides/outline.ts';
import type { Clock } from '#server/base/clock.ts';
import { engineOf, entriesOf } from '#server/clusters/cluster-recording.ts';
import type { Cluster } from '#server/clusters/cluster.ts';
import type { Jobs } from '#server/jobs/pool.ts';
import { Retries } from '#server/jobs/retries.ts';
import type { OtherRuns } from '#server/jobs/tasks/grade.ts';
import type { Log } from '#server/monitoring/log.ts';
import { newSecret } from '#server/base/secrets.ts';
import type { Store } from '#server/stores/store.ts';
import type { LessonProgress } from '../state/lesson-progress.ts';
import type { QuestionLog } from '../state/question-log.ts';
import type { Roster } from '../state/roster.ts';
import { Debriefs } from './debriefs.ts';
import { Grader, momentsOf } from './grader.ts';
import { LessonLanguages } from './lesson-languages.ts';
import type { LessonLibrary } from './lesson-library.ts';
import { LessonRehearsal } from './lesson-rehearsal.ts';
import { gradePrediction } from './prediction-grades.ts';
import { SceneOutcomes } from './scene-outcomes.ts';
import { ScriptPlayer } from './script-player.ts';
import { TeamBallots } from './team-ballots.ts';

export interface DriverDeps {
  /** The number of the act that the lesson is. */
  readonly act: number;
  readonly progress: LessonProgress;
  readonly questions: QuestionLog;
  readonly roster: Roster;
  readonly library: LessonLibrary;
  /** A new group of the class's jobs. */
  readonly newJobs: () => Jobs;
  readonly store: Store;
  readonly clock: Clock;
  readonly log: Log;
  /** The students of this cluster have something new to see. */
  readonly onChange: (cluster: Cluster) => void;
  /** The rehearsal, a debrief or the list of languages is ready, so views must be published again. */
  readonly onResult: () => void;
}

/**
 * Gives the lesson of one act: it stores the teacher's moves, and a player for each cluster follows them. The caller makes
 * one move at a time. Moves throw StoreError, QueueFull and Cancelled.
 */
export class LessonDriver {
  readonly plan: LessonPlan;
  readonly act: number;
  readonly languages: LessonLanguages;
  readonly ballots: TeamBallots;
  readonly debriefs: Debriefs;
  readonly outcomes: SceneOutcomes;
  /** Faults that screens try on their own copy of the cluster. They are not stored, and end with the slide. */
  whatIf: readonly ClusterCommand[] | null = null;
  readonly #deps: DriverDeps;
  readonly #jobs: Jobs;
  readonly #grader: Grader;
  readonly #players = new Map<string, ScriptPlayer>();
  readonly #retries: Retries;
  readonly #rehearsal: LessonRehearsal;
  #position: LessonPosition;
  #isStopped = false;
  #repeats = 0;
  #motionStep: number | null = null;
  #traced: { readonly simulation: Simulation; readonly trace: Trace } | null = null;

  constructor(position: LessonPosition, clusters: readonly Cluster[], deps: DriverDeps) {
    this.#deps = deps;
    this.#position = position;
    this.act = deps.act;
    this.plan = planOf(position.lesson);
    this.languages = new LessonLanguages(position.lesson, deps.library, deps.onResult);
    this.ballots = new TeamBallots(this.plan, deps);
    this.#jobs = deps.newJobs();
    this.#retries = new Retries(deps.clock);
    this.#grader = new Grader(deps.store, this.#jobs);
    this.#rehearsal = new LessonRehearsal({
      lesson: this.plan.lesson,
      engine: clusters[0] === undefined ? 0 : engineOf(clusters[0]),
      library: deps.library,
      jobs: this.#jobs,
      retries: this.#retries,
      log: deps.log,
      onResult: deps.onResult,
    });
    this.outcomes = new SceneOutcomes({
      plan: this.plan,
      rehearsal: this.#rehearsal,
      grader: this.#grader,
      retries: this.#retries,
      log: deps.log,
      reached: () => this.#position.reached,
      playerOf: (cluster) => this.playerOf(cluster),
      onChange: deps.onChange,
    });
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
    this.#rehearsal.start();
  }

  get position(): LessonPosition {
    return this.#position;
  }

  /** Its act is over, or its class has closed. */
  get isStopped(): boolean {
    return this.#isStopped;
  }

  /** How often the teacher has asked to see a slide's motion again. It is not stored: screens only watch it change. */
  get repeats(): number {
    return this.#repeats;
  }

  /** Null unless the teacher is stepping through the slide's motion. It is not stored. */
  get motionStep(): number | null {
    return this.#motionStep;
  }

  /** Null until bots have played the lesson. */
  get rehearsal(): RehearsalSummary | null {
    return this.#rehearsal.summary;
  }

  /** In the order of the act's clusters. */
  get players(): ScriptPlayer[] {
    return [...this.#players.values()];
  }

  /** Whether some cluster is still on its way through one of the class's own scenes. */
  get isPlaying(): boolean {
    const slide = this.plan.slides[this.#position.reached];
    return slide !== undefined && isOwnScene(slide.spec) && this.players.some(({ isDone }) => !isDone);
  }

  /** Whether the class is at a question, and has seen nothing that follows it. */
  get isAtQuestion(): boolean {
    const spec = this.plan.slides[this.#position.reached]?.spec;
    return spec !== undefined && isVotingSlide(spec);
  }

  /** The slides that Back and Next go through. */
  get path(): number[] {
    return pathOf(this.#given);
  }

  /** The fork that the slide on the wall is or belongs to, with its vote. */
  get fork(): (Fork & { readonly asked: AskedQuestion }) | null {
    const fork = forkAround(this.plan, this.#position.shown);
    const asked = fork && this.#given.questions.asked[forkQuestionIndex(this.#given, fork)];
    return fork && asked ? { ...fork, asked } : null;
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

  /** The exercise that a slide sets or reveals, with its answers. */
  exerciseAt(slide: number): AskedExercise | null {
    return askedExercise(this.#given, slide);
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
  asked(kind: QuestionRole['kind']): JudgedQuestion | null {
    const { questions } = this.#deps;
    return questions.judged(indexOfRole(questions.current, { act: this.act, kind }) ?? -1);
  }

  /** The rehearsed runs that facts may name besides a cluster's own. */
  otherRuns(): Promise<OtherRuns> {
    return this.#rehearsal.otherRuns();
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
      commandOf: (step) => this.ballots.commandOf(cluster, step),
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
    const to = this.path.find((slide) => slide > shown);
    if (shown < reached) return this.#show(to ?? reached);
    await this.#releaseHolds();
    if (this.isPlaying || to === undefined) return;
    if (this.fork?.slide === shown) return this.playBranch(null);
    await this.#advance(to);
  }

  /** Without an `option`, the vote decides. */
  playBranch(option: number | null): Promise<void> {
    return this.#change((teaching, isPresent) => playBranch(teaching, this.act, option, isPresent));
  }

  back(): Promise<void> {
    return this.#show(this.#position.shown - 1);
  }

  returnToReached(): Promise<void> {
    return this.#show(this.#position.reached);
  }

  playAgain(): void {
    this.#repeats++;
    this.#motionStep = null;
  }

  stepMotion(by: 1 | -1): void {
    this.#motionStep = (this.#motionStep ?? 0) + by;
  }

  skipCards(): void {
    for (const player of this.players) player.skipCards();
  }

  voteAgain(): Promise<void> {
    return this.#change((teaching, isPresent) => voteAgain(teaching, this.act, isPresent));
  }

  async gradesFor(kind: 'prediction' | 'apply'): Promise<Graded> {
    if (kind === 'apply') return applyGrades(this.plan.lesson, [...this.#players.keys()]);
    return gradePrediction({
      plan: this.plan,
      asked: this.asked('prediction'),
      players: () => this.players,
      rehearsal: this.#rehearsal,
      grader: this.#grader,
    });
  }

  stop(): void {
    this.#isStopped = true;
    this.#jobs.cancel();
    this.#retries.stop();
    for (const player of this.players) player.stop();
    this.#stopTracing();
  }

  get #given(): GivenLesson {
    return { plan: this.plan, questions: this.#deps.questions.current, act: this.act };
  }

  #show(slide: number): Promise<void> {
    return this.#change((teaching, isPresent) => review(teaching, this.act, slide, isPresent));
  }

  async #advance(to: number): Promise<void> {
    const { gradingSlide, resultSlide } = this.plan;
    const { reached } = this.#position;
    const firstCard = this.plan.slides[reached]?.stepsEnd ?? 0;
    const graded = reached < gradingSlide && to >= gradingSlide ? await this.gradesFor('prediction') : null;
    const reveals = this.plan.slides.slice(reached, to).some(({ spec }) => spec.kind === 'exercise');
    const rehearsal = reveals ? await this.#rehearsal.latest : null;
    const prepared = rehearsal?.stills.map(({ exercise }) => exercise) ?? [];
    const clusters = momentsOf(this.players.map(({ cluster }) => cluster));
    const free =
      reached < resultSlide
        ? this.players.filter(({ isFree }) => isFree).map(({ cluster }) => cluster.id)
        : [];
    const move = { act: this.act, to, firstCard, clusters, free, graded, prepared };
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
    this.#motionStep = null;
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
    this.outcomes.update(player);
    // Starts the replay while other clusters are still playing.
    if (player.isDone) this.debriefs.forCluster(player.cluster, this.#position.reached + 1);
    this.#deps.onChange(player.cluster);
  }

  #stopTracing(): void {
    if (this.#traced !== null) this.#traced.simulation.world.observe = null;
    this.#traced = null;
  }
}
