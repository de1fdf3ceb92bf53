import { realClock } from '#server/base/clock.ts';
import { Slices } from '#server/clusters/recording/slices.ts';
import { stringifyIncrementally } from '#shared/base/incremental.ts';
import { createSimulation } from '#shared/engine/engines.ts';
import { CHECKPOINT_EVERY, Checkpointer } from '#shared/recording/recording.ts';
import { headerFor } from '../support/recordings.ts';
import { timed } from './measure.ts';
import type { Bench, Row } from './report.ts';

const SIZES = [45, 100, 300];
/** Operations of the whole class in a virtual second. */
const OPERATIONS_PER_SECOND = 50;
/** The first ones run code that is not compiled yet. */
const TAKEN = 6;

/** How long a class and its server notice a checkpoint, in processor time: how busy the machine is changes little. */
export const checkpoints: Bench = {
  name: 'checkpoints',
  text: `A checkpoint of etcd after a minute with ${OPERATIONS_PER_SECOND} requests per second; CPU time`,
  run: () => Promise.all(SIZES.map(measure)).then((rows) => rows.flat()),
};

function measure(nodes: number): Row[] {
  const simulation = createSimulation(headerFor('etcd', nodes));
  const checkpointer = new Checkpointer(simulation.save());
  let [copied, longest, first, whole] = [0, 0, 0, 0];
  for (let taken = 1; taken <= TAKEN; taken++) {
    live(taken * CHECKPOINT_EVERY);
    const copying = slicesOf(checkpointer.copy(simulation));
    const making = slicesOf(make(copying.result));
    copied = copying.costMs;
    longest = Math.max(copying.longest, making.longest);
    whole = copying.costMs + making.costMs;
    if (taken === 1) first = longest;
  }
  const row = (figure: string, value: number, note = ''): Row => {
    return { figure: `${nodes} nodes: ${figure}`, value: Math.round(10 * value) / 10, unit: 'ms', note };
  };
  return [
    row('the class is paused', copied),
    row('longest block of the event loop', longest, `${Math.round(first)} ms at the first checkpoint`),
    row('total', whole),
  ];

  function live(until: number): void {
    const every = 1000 / OPERATIONS_PER_SECOND;
    for (let at = simulation.now + every; at <= until; at += every) {
      simulation.advance(at);
      const seq = simulation.seq + 1;
      const operation = { kind: 'write', key: 'colour', value: `value ${seq}` } as const;
      const node = `n${1 + (seq % nodes)}`;
      simulation.apply({ seq, at, command: { kind: 'operate', node, operation }, ref: null });
    }
  }

  function* make(moment: Parameters<Checkpointer['compare']>[0]): Generator<void, string> {
    const { delta } = yield* checkpointer.compare(moment);
    return yield* stringifyIncrementally(delta);
  }
}

/** Does the work as a server does, but without a rest. */
function slicesOf<T>(work: Generator<void, T>): { result: T; costMs: number; longest: number } {
  const slices = new Slices(work, realClock);
  let [result, costMs, longest]: [readonly [T] | null, number, number] = [null, 0, 0];
  while (result === null) {
    const { processor } = timed(() => (result = slices.next()));
    costMs += processor;
    longest = Math.max(longest, processor);
  }
  return { result: result[0], costMs, longest };
}
