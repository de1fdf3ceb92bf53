import { failInvariant } from '../../base/assert.ts';
import type { Table } from '../../base/table.ts';
import { labelMessage } from '../../describe/messages/index.ts';
import type { Simulation } from '../../engine/api.ts';
import { isClassCommand, type Entry } from '../../engine/command.ts';
import { createSimulation } from '../../engine/engines.ts';
import type { Recording } from '../../recording/recording.ts';
import { Replay } from '../../recording/replay.ts';
import { isWrite, type NodeId, type OperationRecord } from '../../sim/operation.ts';
import type { InFlightMessage } from '../../sim/timeline.ts';
import { runOf } from '../analysed-run.ts';
import {
  isRequest,
  playScript,
  recordingOf,
  timesIn,
  type RecordedRound,
  type RoundScript,
} from '../control/script.ts';
import { fatesOf } from '../fates/fates.ts';
import { hubsIn } from '../hubs.ts';
import { findIn } from '../judge.ts';
import { isPartitioned } from '../network/cuts.ts';
import { linksOf } from '../network/links.ts';
import { isRunning } from '../situation.ts';
import { NOTHING_PROMISED } from '../targets.ts';
import { rivalOf } from './choose.ts';
import { CopyHistory } from './copy-history.ts';
import { drawJourney, sampleOf } from './draw.ts';
import { KeyProbe } from './key-probe.ts';
import type { Journey } from './model.ts';
import { faultSpanAt, type NetworkState, type Observations, type SentMessage } from './observations.ts';
import { planSteps } from './plan-steps.ts';
import { RequestTracer } from './request-tracer.ts';

export type RequestToFollow = Pick<OperationRecord, 'id' | 'key'>;

/** How closely a change of a copy is dated. Virtual milliseconds. */
const LOOK_EVERY_MS = 50;
/** Long enough for the slowest system to catch up after the last command. */
const TAIL_MS = 120_000;
/** Later messages of a request repeat the earlier ones. */
const MESSAGES_MAX = 400;

/** The journeys of some of a round's requests, by ID, from one replay. Throws if the recording cannot be read. */
export function followRequests(
  round: RecordedRound & { readonly requests: readonly RequestToFollow[] },
): Table<Journey> {
  const recording = recordingOf(round) ?? failInvariant('a round’s recording can be read');
  const keys = new Set(round.requests.map(({ key }) => key));
  const script = scriptFor(recording, round, keys);
  const { simulation } = script;
  const since = simulation.now;
  const { copies, tracer, networks, messages } = watch(script, keys);

  const { world } = simulation;
  const fates = fatesOf(simulation);
  const { trace } = tracer;
  const operations = world.operations.filter(({ key }) => keys.has(key));
  const { stale } = findIn({ ...runOf(simulation, []), operations }, NOTHING_PROMISED);
  const journeys: Table<Journey> = {};
  for (const { id } of round.requests) {
    const own = operations.find((one) => one.id === id);
    if (own === undefined) continue;
    const observations: Observations = {
      own,
      rival: rivalOf(own, { world, fates, since, fault: faultSpanAt(networks, own.invoked) }),
      writes: operations.filter((one) => one.key === own.key && isWrite(one)),
      fate: fates.get(id)?.fate ?? null,
      isStale: stale.includes(id),
      probe: new KeyProbe(simulation, own.key),
      changes: copies.changesOf(own.key),
      trace,
      networks,
      messages,
      end: simulation.now,
    };
    journeys[id] = drawJourney(simulation, observations, planSteps(observations));
  }
  return journeys;
}

/** It starts from a checkpoint before the round's first fault, or its first request for one of the keys. */
function scriptFor(
  recording: Recording,
  { from, until }: RecordedRound,
  keys: ReadonlySet<string>,
): RoundScript {
  const entries = recording.entries.filter(
    ({ at, command }) => at >= from && at <= until.now && !isClassCommand(command),
  );
  const matters = ({ command }: Entry): boolean =>
    command.kind !== 'operate' || keys.has(command.operation.key);
  const start = entries.find(matters)?.at ?? from;
  const simulation =
    start <= 0 ? createSimulation(recording.header) : new Replay(recording).seek(start - 1, Infinity);
  const end = Math.max(simulation.now, Math.min(until.now, (entries.at(-1)?.at ?? from) + TAIL_MS));
  return { simulation, steps: entries.filter(({ seq }) => seq > simulation.seq), end };
}

function watch(
  script: RoundScript,
  keys: ReadonlySet<string>,
): Pick<Observations, 'networks' | 'messages'> & {
  readonly copies: CopyHistory;
  readonly tracer: RequestTracer;
} {
  const { simulation, steps } = script;
  const messages = new Map<string, SentMessage[]>();
  const tracer = new RequestTracer(simulation, (id, flight) => {
    const sent = messages.get(id);
    if (sent !== undefined && sent.length < MESSAGES_MAX) sent.push(...sentMessageOf(simulation, flight));
  });
  const copies = new CopyHistory(
    simulation,
    new Map([...keys].map((key) => [key, nodesToWatch(script, key)])),
  );
  simulation.world.observe = (event) => {
    if (event.kind === 'invoked' && keys.has(event.operation.key)) messages.set(event.operation.id, []);
    tracer.observe(event);
    copies.observe(event);
  };
  const networks = [networkOf(simulation)];
  const commandTimes = new Set(steps.filter((step) => !isRequest(step)).map(({ at }) => at));
  const sample = (): void => {
    copies.look();
    if (commandTimes.has(simulation.now)) networks.push(networkOf(simulation));
  };
  playScript(script, { control: null, sampling: { times: timesIn(script, LOOK_EVERY_MS), sample } });
  return { copies, tracer, networks, messages };
}

/** In a hall, only the hubs, the key's clients and a sample: every other node just follows its hub. */
function nodesToWatch({ simulation, steps }: RoundScript, key: string): readonly NodeId[] {
  const hubs = hubsIn(simulation);
  if (hubs === null) return simulation.world.nodes;
  const clients = steps.flatMap(({ command }) =>
    command.kind === 'operate' && command.operation.key === key ? command.node : [],
  );
  return [...new Set([...hubs.nodes, ...clients, ...sampleOf(simulation.world)])];
}

function networkOf({ world, now }: Simulation): NetworkState {
  return {
    at: now,
    links: linksOf(world).filter(
      ({ forward, backward }) => forward.state !== 'up' || backward.state !== 'up',
    ),
    isCut: isPartitioned(world),
    isolated:
      world.nodes.find((node) => world.nodes.every((other) => other === node || world.isCut(node, other))) ??
      null,
    down: world.nodes.filter((node) => !isRunning(world, node)),
  };
}

/** Nothing for upkeep, unless it is the client's failed attempt to connect. */
function sentMessageOf(
  { header, world }: Simulation,
  { from, to, sentAt, body }: InFlightMessage,
): SentMessage[] {
  const { role } = labelMessage(header, body);
  const kind = role === 'refusal' ? role : role === 'ack' || body.kind === 'reply' ? 'answer' : 'data';
  const isStopped =
    world.isCut(from, to, body.kind === 'message' ? 'replicas' : 'clients') || !isRunning(world, to);
  if (role === 'background' && !(isStopped && body.kind === 'request')) return [];
  return [{ at: sentAt, from, to, kind, isStopped }];
}
