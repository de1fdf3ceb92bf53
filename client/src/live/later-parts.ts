import type { ClusterStatus } from '#shared/analysis/situation.ts';
import type { Simulation } from '#shared/engine/api.ts';
import { CostThrottle } from '#client/src/ui/cost-limits.ts';
import { Deferred } from './deferred.svelte.ts';

/** The share of the time that each part may take. */
const SHARE = 0.02;
/** No value may be more than a second older than the counts beside it. Real milliseconds. */
const GAP_MAX_MS = 900;

type Part = { readonly throttle: CostThrottle; readonly publish: () => void };

/** An update whose picture has been published. */
type Update = {
  readonly simulation: Simulation;
  readonly situation: ClusterStatus;
  readonly narrate: () => void;
};

/**
 * The parts of an update that follow its picture: the narrative, the values on groups' cards, and the console's advice.
 *
 * A small cluster gets them in the picture's own frame, by `publishAll`. For a large one that is too much work:
 *
 * 1. In the picture's frame, `enqueue` lists the parts.
 * 2. Each following frame begins with `publishNext`, which publishes one of them.
 * 3. A frame that has published a part does not advance the replay. So all parts describe the picture's moment, and the
 *    nodes are read only once.
 */
export class LaterParts {
  /** Changes whenever the values are worth describing again. */
  readonly valuesRevision = new Deferred<string>();
  /** The situation for the console's buttons and notes. */
  readonly adviceSituation = new Deferred<ClusterStatus>();
  readonly #throttles = {
    narrative: new CostThrottle(SHARE, GAP_MAX_MS),
    values: new CostThrottle(SHARE, GAP_MAX_MS),
    advice: new CostThrottle(SHARE, GAP_MAX_MS),
  };
  readonly #clock: () => number;
  #queue: Part[] = [];

  constructor(clock: () => number) {
    this.#clock = clock;
  }

  /** Forgets the previous cluster. */
  clear(): void {
    this.#queue = [];
    this.adviceSituation.publish(null);
  }

  publishAll(update: Update): void {
    this.#queue = [];
    update.narrate();
    this.#publishValues(update.simulation);
    this.adviceSituation.publish(update.situation);
  }

  /** Replaces the queue with the parts that the screen can afford now, or with all if the update is urgent. */
  enqueue({ simulation, situation, narrate }: Update, realNow: number, isUrgent: boolean): void {
    const { narrative, values, advice } = this.#throttles;
    const parts = [
      { throttle: narrative, isOnScreen: true, publish: narrate },
      {
        throttle: values,
        isOnScreen: this.valuesRevision.isOnScreen,
        publish: () => this.#publishValues(simulation),
      },
      {
        throttle: advice,
        isOnScreen: this.adviceSituation.isOnScreen,
        publish: () => this.adviceSituation.publish(situation),
      },
    ];
    for (const { isOnScreen, publish } of parts) if (!isOnScreen) publish();
    this.#queue = parts.filter(
      ({ isOnScreen, throttle }) => isOnScreen && (isUrgent || throttle.isDue(realNow, 0)),
    );
  }

  /** Publishes the next part, if any, and says whether it has. Values that are overdue do not wait for an update. */
  publishNext(simulation: Simulation, realNow: number): boolean {
    const { values } = this.#throttles;
    if (this.#queue.length === 0 && this.valuesRevision.isOnScreen && values.isDue(realNow, GAP_MAX_MS))
      this.#queue.push({ throttle: values, publish: () => this.#publishValues(simulation) });
    const part = this.#queue.shift();
    part?.throttle.run(realNow, this.#clock, part.publish);
    return part !== undefined;
  }

  #publishValues({ seq, now }: Simulation): void {
    this.valuesRevision.publish(`${seq} ${now}`);
  }
}
