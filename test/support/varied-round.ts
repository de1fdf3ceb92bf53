import type { OperationRequest } from '#shared/sim/operation.ts';
import { compileScript } from '#shared/simulate/compile.ts';
import { Dice, drawScenario, SYSTEM_IDS, type FaultScenario } from './fault-scenario.ts';

/** Beside its defaults, each system is played with these settings. */
const SETTINGS: Record<string, object[]> = {
  etcd: [{ readMode: 'lease' }, { checkQuorum: false }],
  zookeeper: [{ readOnlyMode: true }],
  mongodb: [{ arbiters: 1 }, { retryWrites: false }],
  dynamo: [{ sloppy: false }, { r: 1, w: 3 }, { resolver: 'last-write-wins', r: 1, w: 1 }],
  dynamodb: [{ mode: 'global-eventual', regions: 2 }, { mode: 'global-strong' }],
  cassandra: [{ consistency: 'QUORUM' }, { consistency: 'ALL', replicationFactor: 4 }],
  riak: [{ allowMult: true }, { n: 4 }],
  'redis-cluster': [{ minReplicasToWrite: 1 }, { requireFullCoverage: false }],
  couchdb: [{ mode: 'cluster' }, { mode: 'cluster', n: 4 }],
  quorum: [{ replicationFactor: 5 }],
  'primary-replica': [{ mode: 'synchronous' }, { mode: 'asynchronous', failover: 'automatic' }, { acks: 3 }],
  'two-phase-commit': [{ coordinator: 'first' }, { whenLocked: 'fail' }],
  voldemort: [{ requiredReads: 1, requiredWrites: 3 }, { resolver: 'siblings' }],
  outbox: [{ outbox: false }],
  'box-office': [{ prefers: 'availability' }],
};

const COLOURS = ['red', 'green', 'blue'];
const ACCOUNTS = ['alice', 'bob', 'carol'];

type Rewrite = (request: OperationRequest, dice: Dice) => OperationRequest;

/** Each turns a scenario's reads and writes into those of a workload. */
const WORKLOADS: Record<string, Rewrite> = {
  'key-value': (request, dice) =>
    request.kind === 'write' ? { ...request, value: dice.pick(COLOURS) } : request,
  bank({ kind }, dice) {
    const key = dice.pick(ACCOUNTS);
    const to = dice.pick(ACCOUNTS.filter((account) => account !== key));
    return kind === 'read' ? { kind, key } : { kind: 'transfer', key, to, value: dice.pick([10, 25]) };
  },
  seats({ kind }, dice) {
    const key = `seat-${dice.below(8)}`;
    return kind === 'read' ? { kind, key } : { kind: 'reserve', key, value: `guest ${dice.below(1000)}` };
  },
};

/** The faults of `drawScenario`, with settings, a workload, and values that repeat. */
export function drawRound(system: string, seed: number): FaultScenario {
  const dice = new Dice(7000 + 100 * seed + SYSTEM_IDS.indexOf(system));
  const settings = [{}, ...(SETTINGS[system] ?? [])];
  const knobs = settings[seed % settings.length];
  const special = { 'two-phase-commit': 'bank', 'box-office': 'seats' }[system];
  const usual = special ?? 'key-value';
  const workload = dice.pick([usual, usual, usual, 'key-value', 'bank']);
  const scenario = drawScenario(system, seed, knobs);
  const { groups, nodes } = scenario.header;
  const script = { system, workload, knobs, groups, seed, nodes: nodes.length, until: 1, steps: [] };
  const entries = scenario.entries.map((entry) => {
    const { command } = entry;
    if (command.kind !== 'operate') return entry;
    const operation = WORKLOADS[workload](command.operation, dice);
    const waits = system === 'redis-cluster' && operation.kind === 'write' && dice.below(3) === 0;
    const options = waits && { options: { wait: { replicas: 1, timeout: 2000 } } };
    return { ...entry, command: { ...command, operation: { ...operation, ...options } } };
  });
  const description = `${JSON.stringify({ workload, knobs })} ${scenario.description}`;
  return { ...scenario, header: compileScript(script).header, entries, description };
}
