import { draw } from '../../../shared/base/random.ts';
import type { NodeId } from '../../../shared/sim/operation.ts';
import type { BotLoad } from '../../../shared/wire/watch.ts';
import { drawRequest } from '../../../shared/workloads/load.ts';
import { isTakenByNodes } from '../../../shared/workloads/workload.ts';
import type { Clock } from '../../clock.ts';
import { drawBelow } from '../../secrets.ts';
import type { Sequencer } from '../recording/sequencer.ts';

/** The part of the sequencer that bots need. */
type Recording = Pick<Sequencer, 'simulation' | 'health' | 'submit'>;

/** Virtual time between two operations, milliseconds; null: none. */
const EVERY_MS: Readonly<Record<BotLoad, number | null>> = { off: null, slow: 2000, busy: 250 };
/** Real time between two operations, however fast virtual time runs. */
const PAUSE_MS = 250;
/** The first number of `draw`: the workload's own draws come before. */
const NODE_DRAW = 100;

/**
 * Lets the nodes that nobody sits at ask operations of the workload, so that a small class has traffic. They
 * are recorded like anybody's, and a replay knows nothing of chance. The load itself is in no recording: after
 * a restart of the server bots are quiet until they are asked again.
 */
export class Bots {
  readonly #sequencer: Recording;
  readonly #clock: Clock;
  load: BotLoad = 'off';
  /** Virtual and real time of the last operation. */
  #last = { virtual: -Infinity, real: -Infinity };
  #asking = false;

  constructor(sequencer: Recording, clock: Clock) {
    this.#sequencer = sequencer;
    this.#clock = clock;
  }

  /** Asks for one operation if it is time. To be called often. */
  tick(): void {
    const { simulation, health } = this.#sequencer;
    const every = EVERY_MS[this.load];
    const isStill = simulation.class.held || simulation.class.ended || health.kind !== 'well';
    if (every === null || isStill || this.#asking) return;
    const real = this.#clock.now();
    if (simulation.now - this.#last.virtual < every || real - this.#last.real < PAUSE_MS) return;
    this.#last = { virtual: simulation.now, real };
    void this.#submit(drawBelow(2 ** 32));
  }

  async #submit(random: number): Promise<void> {
    const { simulation } = this.#sequencer;
    const nodes = simulation.header.nodes.filter((node) => this.#isFree(node));
    const node = nodes[draw(random, NODE_DRAW) % Math.max(1, nodes.length)];
    if (node === undefined) return;
    const drawn = drawRequest(simulation.plan.workload, random);
    const isOwn = drawn.value !== undefined && isTakenByNodes(simulation.plan.workload);
    const operation = isOwn ? { ...drawn, value: node } : drawn;
    this.#asking = true;
    // Its outcome is in the recording, or it was refused: bots do not insist.
    await this.#sequencer
      .submit({ kind: 'operate', node, operation }, { ref: null, durable: false })
      .catch(() => undefined);
    this.#asking = false;
  }

  /** A bot's node that runs. */
  #isFree(node: NodeId): boolean {
    const { world, class: lesson } = this.#sequencer.simulation;
    const { up, paused } = world.node(node);
    return lesson.seats[node]?.by === 'bot' && up && !paused;
  }
}
