import { RequestTracer } from '#shared/analysis/journey/request-tracer.ts';
import { isCorrectRefusal } from '#shared/describe/outcome.ts';
import { createSimulation, currentEngine } from '#shared/engine/engines.ts';
import { compileScript } from '#shared/simulate/compile.ts';

/* Sends requests with chosen options and settings, and returns each one's answer with the reason that the analysis gives. */

export const CLIENT = 'n1';
const SEED = 3;
const WARM_UP_MS = 8000;
/** Longer than any failure detector needs. */
const DETECTION_MS = 90_000;
const PATIENCE_MS = 65_000;

/** `just cut` and `long cut` isolate the client's node, before and after the others have noticed. */
export const NETWORKS = ['healthy', 'just cut', 'long cut'] as const;
export type Network = (typeof NETWORKS)[number];

export const systemOf = (id: string) => currentEngine.systems.find((system) => system.id === id);

export class OptionRun {
  readonly simulation;
  readonly #tracer: RequestTracer;
  #seq = 0;

  constructor(system: string, knobs: object, workload = system === 'box-office' ? 'seats' : 'key-value') {
    const script = { system, workload, knobs, seed: SEED, nodes: 6, until: 1, steps: [] };
    this.simulation = createSimulation(compileScript(script).header);
    this.#tracer = new RequestTracer(this.simulation);
    this.simulation.world.observe = this.#tracer.observe;
    this.wait(WARM_UP_MS);
  }

  wait(ms: number): this {
    this.simulation.advance(this.simulation.now + ms);
    return this;
  }

  apply(command): this {
    const refusal = this.simulation.refuse(command);
    if (refusal !== null) throw new Error(refusal);
    this.simulation.apply({ seq: ++this.#seq, at: this.simulation.now, command, ref: null });
    return this;
  }

  enter(network: Network): this {
    if (network === 'healthy') return this;
    return this.apply({ kind: 'isolate', node: CLIENT }).wait(network === 'long cut' ? DETECTION_MS : 100);
  }

  /** Sends a request, and waits for its answer. */
  send(operation, node = CLIENT) {
    const { world, now } = this.apply({ kind: 'operate', node, operation }).simulation;
    const latest = () => world.operations.at(-1);
    while (latest().returned === null && this.simulation.now < now + PATIENCE_MS) this.wait(250);
    const request = latest();
    const route = this.#tracer.trace.routes[request.id];
    const isServed = request.returned !== null && (request.class === 'ok' || isCorrectRefusal(request));
    return { request, isServed, reason: isServed ? route.service : (route.obstacle ?? route.lastObstacle) };
  }
}

const ARGUMENTS = {
  read: {},
  write: { value: 'red' },
  cas: { value: 'red', expected: null },
  increment: { value: 1 },
  reserve: { value: 'Ada' },
};

/** Each choice of an option, or its extremes. A free value is a condition or a name, which nothing stored matches. */
function valuesOf(domain): unknown[] {
  if (domain.kind === 'choice') return domain.choices.filter((one) => typeof one !== 'number' || one <= 7);
  if (domain.kind === 'integer') return [...new Set([domain.min, Math.min(domain.max, 2000)])];
  if (domain.kind === 'value') return ['other'];
  return [1, 2].map((replicas) => ({ replicas, timeout: 500 }));
}

/** The system's basic requests without options, and then with each value of each option. Each has its own key. */
export function requestsOf(id: string, hasOptions: boolean): object[] {
  const { kinds, options } = systemOf(id);
  const basic = Object.keys(ARGUMENTS).filter((kind) => kinds.includes(kind));
  const varied = (hasOptions ? options : []).flatMap((option) =>
    basic
      .filter((kind) => option.kinds.includes(kind))
      .flatMap((kind) => valuesOf(option).map((value) => ({ kind, options: { [option.name]: value } }))),
  );
  return [...basic.map((kind) => ({ kind })), ...varied].map((request, index) => ({
    ...request,
    key: `key${index}`,
    ...ARGUMENTS[request.kind],
  }));
}

/** Settings that are numbers, but change how many nodes a request needs. */
const COUNTS = {
  cassandra: [{ replicationFactor: 4, consistency: 'QUORUM' }],
  couchdb: [{ mode: 'cluster', n: 4 }],
  dynamo: [
    { r: 1, w: 3 },
    { n: 5, r: 3, w: 4, sloppy: false },
  ],
  etcd: [{ learners: 3 }, { hubs: 3 }],
  mongodb: [{ arbiters: 2 }],
  'primary-replica': [{ acks: 3 }],
  quorum: [{ replicationFactor: 5 }],
  'redis-cluster': [{ minReplicasToWrite: 1 }, { minReplicasToWrite: 2 }],
  riak: [{ n: 4 }],
  voldemort: [
    { requiredReads: 1, requiredWrites: 3 },
    { requiredReads: 1, preferredReads: 3 },
  ],
};

/** The defaults, and then each other choice of each setting. */
export function settingsOf(id: string): object[] {
  const choices = systemOf(id).knobs.flatMap((knob) =>
    (knob.kind === 'boolean' ? [true, false] : (knob.choices ?? []))
      .filter((one) => one !== knob.default)
      .map((one) => ({ [knob.name]: one })),
  );
  return [{}, ...choices, ...(COUNTS[id] ?? [])];
}

/** Settings under which the options have another effect than under the defaults. */
const changesOptions = (knobs) => knobs.mode !== undefined || Object.keys(knobs).length === 0;

/** Every request of a system under every setting, on one kind of network. */
export function sweep(id: string, network: Network) {
  return settingsOf(id).flatMap((knobs) => {
    const start = () => new OptionRun(id, knobs).enter(network);
    // A cut is fresh for only one request.
    const shared = network === 'just cut' ? null : start();
    return requestsOf(id, changesOptions(knobs)).map((operation) => {
      const run = shared ?? start();
      return { knobs, run, ...run.send(operation) };
    });
  });
}
