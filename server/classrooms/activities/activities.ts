import { blockingCutsOf } from '#shared/analysis/network/cuts.ts';
import { failInvariant } from '#shared/base/assert.ts';
import type { Entry } from '#shared/engine/command.ts';
import type { Cluster } from '#server/clusters/cluster.ts';
import type { RequestResult } from '#server/clusters/recording/request-result.ts';
import { describeError, type Log } from '#server/monitoring/log.ts';
import type { CurrentAct } from '../acts/current-act.ts';
import type { Message } from '../views/publisher.ts';
import type { ActivityView } from '../views/viewer.ts';
import type { ActivityDeps, ClassActivity, CueOf } from './activity.ts';
import { challengeActivity } from './challenge.ts';
import { lessonActivity } from './lesson.ts';
import { lookBackActivity } from './look-back.ts';
import { mergeActivity } from './merge.ts';
import { pollActivity } from './poll.ts';
import { quizActivity } from './quiz.ts';
import { roundActivity } from './round.ts';
import { slowMotionActivity } from './slow-motion.ts';
import { whatIfActivity } from './what-if.ts';

/**
 * Their events are sent in this order. A slide refers to the question, so it comes after it. The large button must know of a
 * slow motion and of the what-ifs by the time it learns of the reveal.
 */
const MODULES = [
  slowMotionActivity,
  whatIfActivity,
  lookBackActivity,
  roundActivity,
  challengeActivity,
  mergeActivity,
  quizActivity,
  pollActivity,
  lessonActivity,
] as const;

type ActivityCue = CueOf<ReturnType<(typeof MODULES)[number]>['cues'][number]>;

/** Passes cues and the classroom's events to its activities, which do not know of each other. */
export class Activities {
  readonly #all: readonly ClassActivity[];
  readonly #act: CurrentAct;
  readonly #log: Log;
  readonly #cuts = new WeakMap<Cluster, string>();

  constructor(deps: ActivityDeps, log: Log) {
    this.#all = MODULES.map((create) => create(deps));
    this.#act = deps.act;
    this.#log = log;
  }

  /** A refused cue disturbs no other activity. Throws StoreError, QueueFull and Cancelled. */
  async run(cue: ActivityCue, ref: string): Promise<RequestResult<object>> {
    const owner =
      this.#all.find(({ cues }) => cues.includes(cue.kind)) ?? failInvariant('a cue has an activity');
    const result = await owner.run(cue, ref);
    const claim = owner.claimOf?.(cue) ?? null;
    if (!result.ok || claim === null) return result;
    for (const other of this.#all) if (other !== owner) await other.giveWay?.(claim);
    return result;
  }

  view(): ActivityView {
    const views = this.#all.map((activity) => activity.view());
    // Not `flatMap`, which is several times slower: this runs for each student at each cue.
    return (viewer) => ([] as Message[]).concat(...views.map((view) => view(viewer)));
  }

  resume(): void {
    for (const cluster of this.#act.clusters) this.#cuts.set(cluster, cutIdsOf(cluster));
    for (const activity of this.#all) this.#logFailure(activity.resume?.(), 'failed to resume an activity');
  }

  clusterAdded(cluster: Cluster): void {
    this.#cuts.set(cluster, cutIdsOf(cluster));
    for (const activity of this.#all) activity.clusterAdded?.(cluster);
  }

  applied(cluster: Cluster, entries: readonly Entry[]): void {
    for (const activity of this.#all) activity.applied?.(cluster, entries);
    const cuts = cutIdsOf(cluster);
    if (cuts === this.#cuts.get(cluster)) return;
    this.#cuts.set(cluster, cuts);
    for (const activity of this.#all)
      this.#logFailure(
        activity.partitionChanged?.(cluster),
        'failed to update an activity after a cut or heal',
      );
  }

  tick(cluster: Cluster, now: number): void {
    for (const activity of this.#all) activity.tick?.(cluster, now);
  }

  stop(): void {
    for (const activity of this.#all) activity.stop?.();
  }

  #logFailure(work: Promise<unknown> | undefined, text: string): void {
    work?.catch((error: unknown) => this.#log.warn(describeError(error), text));
  }
}

/** Identifies the cuts that block a link. */
function cutIdsOf({ sequencer }: Cluster): string {
  return blockingCutsOf(sequencer.simulation.world)
    .map(({ id }) => id)
    .join();
}
