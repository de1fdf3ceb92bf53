import { failInvariant } from '../../base/assert.ts';
import type { Table } from '../../base/table.ts';
import { labelMessage } from '../../describe/messages/index.ts';
import type { Simulation } from '../../engine/api.ts';
import { isClassCommand, type Entry } from '../../engine/command.ts';
import { createSimulation } from '../../engine/engines.ts';
import type { Recording } from '../../recording/recording.ts';
import { Replay } from '../../recording/replay.ts';
import { isWrite, type NodeId, type OperationRecord, type OperationRequest } from '../../sim/operation.ts';
import type { InFlightMessage } from '../../sim/timeline.ts';
import {
  isRequest,
  playScript,
  recordingOf,
  timesIn,
  type RecordedRound,
  type RoundScript,
} from '../control/script.ts';
import { fateOnKey, fatesOf } from '../fates/fates.ts';
import { hubsIn } from '../hubs.ts';
import { isPartitioned } from '../network/cuts.ts';
import { linksOf } from '../network/links.ts';
import { isRunning } from '../situation.ts';
import { rivalOf, touches } from './choose.ts';
import { CopyHistory } from './copy-history.ts';
import { drawJourney, sampleOf } from './draw.ts';
import { KeyProbe } from './key-probe.ts';
import type { Journey } from './model.ts';
import { faultSpanAt, type NetworkState, type Observations, type SentMessage } from './observations.ts';
import { planSteps } from './plan-steps.ts';
import { judgeReads } from './read-verdicts.ts';
import { RequestTracer } from './request-tracer.ts';

export type RequestToFollow = Pick<OperationRecord, 'id' | 'key' | 'to'>;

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
  const keys = new Set(round.requests.flatMap(({ key, to = key }) => [key, to]));
  const script = scriptFor(recording, round, keys);
  const { simulation } = script;
  const since = simulation.now;
  const { copies, tracer, networks, messages } = watch(script, keys);

  const { world } = simulation;
  const fates = fatesOf(simulation);
  const { trace } = tracer;
  const operations = world.operations.filter((one) => concerns(one, keys));
  const judgeRead = judgeReads(simulation, operations);
  const observe = (key: string): Pick<Observations, 'probe' | 'writes' | 'changes'> => ({
    probe: new KeyProbe(simulation, key),
    writes: operations.filter((one) => touches(one, key) && isWrite(one)),
    changes: copies.changesOf(key),
  });
  const journeys: Table<Journey> = {};
  for (const { id } of round.requests) {
    const own = operations.find((one) => one.id === id);
    if (own === undefined) continue;
    const { key, to = key } = own;
    const { verdict, missed } = judgeRead(own);
    const observations: Observations = {
      ...observe(key),
      destination: to === key ? null : observe(to),
      lostOn: [...new Set([key, to])].filter((changed) => fateOnKey(simulation, id, changed) === 'lost'),
      own,
      rival: rivalOf(own, { world, fates, since, fault: faultSpanAt(networks, own.invoked), missed }),
      fate: fates.get(id)?.fate ?? null,
      verdict,
      trace,
      networks,
      messages,
      end: simulation.now,
    };
    journeys[id] = drawJourney(simulation, observations, planSteps(observations));
  }
  return journeys;
}

function concerns(
  { key, to = key }: Pick<OperationRequest, 'key' | 'to'>,
  keys: ReadonlySet<string>,
): boolean {
  return keys.has(key) || keys.has(to);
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
    command.kind !== 'operate' || concerns(command.operation, keys);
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
    if (event.kind === 'invoked' && concerns(event.operation, keys)) messages.set(event.operation.id, []);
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
