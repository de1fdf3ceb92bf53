import { describe, expect, test } from 'vitest';
import { stepTextsOf } from '#client/src/features/slow-motion/step-text.ts';
import { followRequests } from '#shared/analysis/journey/follow.ts';
import { labelMessage } from '#shared/describe/messages/index.ts';
import { createSimulation } from '#shared/engine/engines.ts';
import { playScenario, SYSTEM_IDS } from '../support/fault-scenario.ts';
import { record, textOf } from '../support/recordings.ts';
import { drawRound } from '../support/varied-round.ts';
import { between, LAG_MS, SAMPLE_MS, stepClaims } from './step-claims.ts';

/* Checks slow motions against the raw run, without the analysis's own code. */

const SEEDS = [1, 2, 6];
/** Rare cases: stopped answers to a stored write, a retry from a replica's node, and a vote that is narrowly lost. */
const PINNED_SEEDS = { quorum: [8], 'redis-cluster': [71], 'box-office': [70] };

/** What the real clients' errors say was needed, and what they got. */
const COUNTS_IN_ERRORS = [
  /(?<needed>\d+) (?:replica were|responses were) required but only (?<have>\d+)/,
  /^quorum not reached: [RW]=(?<needed>\d+), (?:acks|replies)=(?<have>\d+)/,
  /^(?<needed>\d+) (?:gets|puts) required, but only (?<have>\d+) succeeded/,
];

const OUTCOMES = [
  ...[
    'count enough',
    'count answered',
    'count reachable',
    'count as in the error',
    'count with silent copies',
  ],
  ...['state down', 'state in-doubt', 'state too-few-up', 'role served', 'role stopped'],
  ...['kept', 'replaced', 'lost', 'siblings', 'unknown', 'never-stored', 'not-applied', 'read', 'stale'],
  ...['stale, and its value is written again', 'transfer', 'undone by overwrite', 'overwritten and lost'],
  ...['isolated', 'one-way', 'flapping', 'slow', 'crashed', 'stalled', 'detour', 'retry', 'hints'],
  ...['catch-up', 'late catch-up', 'copies still differ', 'state unassigned'],
  ...['an equal value from another write', 'unchanged'],
];

/** Plays a round, and keeps every message, and each node's copies and links twenty times a second and at `times`. */
function play({ header, entries, until }, times: number[]) {
  const simulation = createSimulation(header);
  const { world } = simulation;
  const [messages, moments, rollbacks] = [[], [], []];
  world.observe = ({ kind, at, flight, node, mark }) => {
    if (mark?.name === 'rollback') rollbacks.push({ at, node });
    if (flight === undefined || kind === 'sent') return;
    const { from, to, sentAt, body } = flight;
    const { key, role } = labelMessage(header, body);
    messages.push({ kind, at, from, to, sentAt, key });
    // A picture may show a value that lasts for less than a sample.
    if (role === 'data' && kind === 'delivered' && times.some((time) => at <= time && at > time - SAMPLE_MS))
      note();
  };
  const note = () => {
    const up = world.nodes.filter((node) => world.node(node).up);
    const reach = (a) => up.filter((b) => a === b || !(world.isCut(a, b) || world.isCut(b, a))).length;
    const perNode = (find) => Object.fromEntries(world.nodes.map((node) => [node, find(node)]));
    const views = perNode((node) => world.view(node));
    const copies = perNode((node) => structuredClone(views[node].data));
    const hints = perNode((node) => structuredClone(views[node].hints ?? []));
    const roles = perNode((node) => views[node].role);
    moments.push({ at: world.now, up, reach: perNode(reach), copies, hints, roles });
  };
  const stops = [...entries, ...[...new Set(times), until].map((at) => ({ at }))].sort((a, b) => a.at - b.at);
  for (const entry of stops) {
    while (simulation.now + SAMPLE_MS < entry.at) {
      simulation.advance(simulation.now + SAMPLE_MS);
      note();
    }
    simulation.advance(entry.at);
    note();
    if (entry.command !== undefined) simulation.apply(entry);
    note();
  }
  return { world, messages, moments, rollbacks };
}

/**
 * The copies in the same round with a unique value for each write, which shows whose value each one is. Null if there
 * is no plain write, and for MongoDB, which skips a write of the value that is there.
 */
function playUnique({ header, entries, until }, system: string) {
  const isWrite = ({ command }) => command.operation?.kind === 'write';
  if (system === 'mongodb' || !entries.some(isWrite)) return null;
  const simulation = createSimulation(header);
  const { world } = simulation;
  const moments = [];
  const note = (nodes) => {
    const seen = Object.fromEntries(nodes.map((node) => [node, structuredClone(world.view(node).data)]));
    moments.push({ at: world.now, copies: { ...moments.at(-1)?.copies, ...seen } });
  };
  // A value may last for less than a sample, so each node is also seen just before it gets a message.
  world.observe = ({ kind, flight, node }) => {
    if (kind === 'invoked') note([node]);
    else if (kind === 'delivered' && labelMessage(header, flight.body).role !== 'background')
      note([flight.to]);
  };
  note(world.nodes);
  for (const entry of [...entries, { at: until }]) {
    while (simulation.now < entry.at) {
      simulation.advance(Math.min(entry.at, simulation.now + SAMPLE_MS));
      note(world.nodes);
    }
    if (entry.command === undefined) continue;
    const { operation } = entry.command;
    const unique = isWrite(entry) && {
      operation: { ...operation, value: `${operation.value} ${entry.seq}` },
    };
    simulation.apply({ ...entry, command: { ...entry.command, ...unique } });
  }
  return { moments, values: new Map(world.operations.map(({ id, value }) => [id, value])) };
}

const isConfirmed = (one) => one.class === 'ok' && one.returned !== null;

/** Each claim of a rule, with whether the raw run bears it out. */
function ruleClaims(rule, request, isAnswer, { world, messages, moments }, seen: Set<string>) {
  const sent = between(messages, request.invoked, request.returned);
  const states = between(moments, request.invoked, (request.returned ?? Infinity) + SAMPLE_MS);
  if (rule.kind === 'state') {
    seen.add(`state ${rule.state}`);
    const isLocked = ({ copies }) =>
      [request.key, request.to].some((key) => copies[rule.node][key]?.isLocked);
    return {
      'the node was down': rule.state !== 'down' || states.some(({ up }) => !up.includes(rule.node)),
      'the key was locked there': rule.state !== 'in-doubt' || states.some(isLocked),
      'no server had the key':
        rule.state !== 'unassigned' ||
        states.some(({ up, copies }) => up.every((node) => copies[node][request.key] === undefined)),
      'the error needs as many':
        rule.state !== 'too-few-up' ||
        rule.needed === +(/(\d+) required but only/.exec(request.error)?.[1] ?? rule.needed),
      'it was refused': rule.state !== 'too-few-up' || request.class !== 'ok',
    };
  }
  if (rule.kind === 'role') {
    seen.add(rule.stopped === undefined ? 'role served' : 'role stopped');
    const end = rule.stopped === 'reply' ? 'from' : 'to';
    // HBase's client waits behind the attempt to connect of an earlier request.
    const candidates = rule.role === 'zookeeper' ? messages : sent;
    const wasStopped = candidates.some(
      (one) => ['waits', 'lost'].includes(one.kind) && one[end] === rule.node,
    );
    const wasAsked =
      rule.node === request.node || sent.some(({ kind, to }) => kind === 'delivered' && to === rule.node);
    return {
      'that message was stopped': rule.stopped === undefined || wasStopped,
      'it was a master':
        rule.role !== 'master' ||
        !isAnswer ||
        !isConfirmed(request) ||
        states.some(({ roles }) => roles[rule.node] === 'master'),
      'the node had the request': !isAnswer || !isConfirmed(request) || wasAsked,
    };
  }

  seen.add(`count ${rule.measure}`);
  const arrived = sent.filter(({ kind }) => kind === 'delivered');
  const heard = new Set(arrived.filter(({ to }) => to === rule.node).map(({ from }) => from));
  const told = new Set(arrived.filter(({ from }) => from === rule.node).map(({ to }) => to));
  const stated = COUNTS_IN_ERRORS.map((pattern) => pattern.exec(request.error ?? '')?.groups).find(Boolean);
  const isStated = isAnswer && stated !== undefined && request.kind !== 'transfer';
  if (isStated) seen.add('count as in the error');
  if (rule.stored !== undefined) seen.add('count with silent copies');
  const isUnchanged = rule.step === 'commit' && request.returned === request.invoked;
  const others = world.nodes.length - rule.of;
  return {
    'its numbers are in order': rule.have <= rule.of && rule.of <= world.nodes.length,
    'so many answered': rule.measure !== 'answered' || rule.have <= heard.size + 1,
    'somebody else answered':
      rule.measure !== 'enough' ||
      rule.needed === 1 ||
      rule.step === 'write' ||
      isUnchanged ||
      heard.size > 0,
    'so many got it': (rule.stored ?? 0) <= told.size + 1,
    'so many were within reach':
      rule.measure !== 'reachable' ||
      states.some(({ reach }) => reach[rule.node] - others <= rule.have && rule.have <= reach[rule.node]),
    'the error has these numbers':
      !isStated || (rule.needed === +stated.needed && rule.have === +stated.have),
    'WAIT returned that': !isAnswer || (request.result?.replicas ?? rule.have) === rule.have,
  };
}

/** By values alone: a confirmed write lies between the read and every write of what it returned. */
function isProvablyStale(read, writes): boolean {
  const value = read.result.value ?? read.result.values?.[0] ?? null;
  const sources = writes.filter((one) => one.value === value && one.invoked <= read.returned);
  const precedes = (a, b) => isConfirmed(a) && a.returned < b.invoked;
  const isPossible = value === null || sources.length > 0;
  return (
    isPossible &&
    writes.some((one) => precedes(one, read) && sources.every((source) => precedes(source, one)))
  );
}

/** Each claim of an ending, with whether the raw run bears it out. */
function endingClaims(journey, { world, moments }, seen: Set<string>) {
  const { own } = journey.requests;
  const { at, nodes, event } = journey.steps.at(-1);
  const { text, detail } = stepTextsOf(journey).at(-1);
  const near = between(moments, at - LAG_MS - SAMPLE_MS, at + SAMPLE_MS);
  const valuesAt = (node, place) => journey.versions[nodes[node][place]]?.values;
  const isDrawnTruly = (node, key, place) =>
    valuesAt(node, place) === undefined ||
    near.some(({ copies }) => String(copies[node][key]?.values ?? []) === String(valuesAt(node, place)));
  const drawn = Object.keys(nodes).filter((node) => valuesAt(node, 'copy') !== undefined);
  const showing = drawn.filter((node) => valuesAt(node, 'copy').includes(own.value));
  const writes = world.operations.filter(
    (one) => one.kind === 'write' && one.key === own.key && one.class !== 'fail',
  );
  const updates = world.operations.filter(({ kind, key }) => kind !== 'read' && key === own.key);
  const isRepeated = writes.some((one) => one.id !== own.id && one.value === own.value);
  const isInAll = detail.includes('Every copy has it');
  const [, have, of] = isInAll
    ? ['', drawn.length, drawn.length]
    : (/(\d+) of (\d+) copies/.exec(detail) ?? []);
  const holders = detail.includes('No copy has it') ? 0 : Number(have);
  const isPlainRead = own.kind === 'read' && isConfirmed(own) && (own.result.values?.length ?? 1) <= 1;
  const isStale = isPlainRead && writes.length > 0 && isProvablyStale(own, writes);

  seen.add(event.ending.kind);
  if (own.kind === 'transfer') seen.add('transfer');
  if (isStale && writes.some((one) => one.invoked > own.returned && one.value === own.result.value))
    seen.add('stale, and its value is written again');
  return {
    'the copies are drawn as they were': Object.keys(nodes).every(
      (node) => isDrawnTruly(node, own.key, 'copy') && isDrawnTruly(node, own.to, 'destinationCopy'),
    ),
    'it counts the copies that are drawn': of === undefined || Number(of) === drawn.length,
    'so many have the write':
      Number.isNaN(holders) || (isRepeated ? holders <= showing.length : holders === showing.length),
    'a lost transfer names both accounts':
      own.kind !== 'transfer' ||
      event.ending.kind !== 'lost' ||
      [own.key, own.to].every((key) => detail.includes(key)),
    'a confirmed write is not called unconfirmed': !isConfirmed(own) || !text.includes('never confirmed'),
    'a write that is kept is on some copy':
      !text.includes('is kept') || own.kind !== 'write' || showing.length > 0,
    'a write is discarded only where it was':
      event.ending.cause !== 'discarded' ||
      event.ending.sources.every((node) =>
        between(moments, 0, at).some(({ copies }) =>
          copies[node][own.key]?.values.includes(journey.requests.rival.value),
        ),
      ),
    'a stale read is called one': !isStale || (event.ending.kind === 'stale' && !text.includes('up-to-date')),
    'a stale read missed a write':
      event.ending.kind !== 'stale' || updates.some((one) => isConfirmed(one) && one.returned < own.invoked),
    'a read ends on its answer': !isPlainRead || at === own.returned,
    'some copy has siblings':
      event.ending.kind !== 'siblings' ||
      Object.keys(nodes).some((node) =>
        ['copy', 'destinationCopy'].some((place) => valuesAt(node, place)?.length > 1),
      ),
  };
}

describe('slow motions of random rounds', () => {
  const seen = new Set<string>();

  test.each(SYSTEM_IDS)('on %s, every step agrees with the raw messages and copies', (system) => {
    const faults = [];
    for (const seed of [...SEEDS, ...(PINNED_SEEDS[system] ?? [])]) {
      const round = drawRound(system, seed);
      const { header, entries, until } = round;
      const requests = playScenario(round, undefined, Infinity).world.operations;
      const text = textOf(record(header, entries, until, 30_000));
      const journeys = followRequests({
        text,
        from: 0,
        until: { seq: entries.length, now: until },
        requests,
      });
      const endings = Object.values(journeys).map(({ steps }) => steps.at(-1).at);
      const raw = { ...play(round, endings), unique: playUnique(round, system) };
      for (const request of requests) {
        const journey = journeys[request.id];
        const claims = [endingClaims(journey, raw, seen), ...stepClaims(journey, round, raw, seen)];
        for (const { event } of journey.steps) {
          if (event.kind !== 'answer' && !(event.kind === 'request' && event.of === 'own')) continue;
          const { rule } = event.reason;
          const isAnswer = event.kind === 'answer' || event.isAnswered;
          claims.push(rule ? ruleClaims(rule, request, isAnswer, raw, seen) : { 'it has a rule': false });
        }
        const untrue = claims.flatMap(Object.entries).filter(([, isTrue]) => !isTrue);
        faults.push(...untrue.map(([claim]) => `seed ${seed}, ${request.id}: ${claim}`));
      }
    }
    expect(faults).toEqual([]);
  });

  test('had every kind of outcome', () => {
    expect(OUTCOMES.filter((outcome) => !seen.has(outcome))).toEqual([]);
  });
});
