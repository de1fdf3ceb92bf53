import { expect, test } from 'vitest';
import { stepTextsOf } from '#client/src/features/slow-motion/step-text.ts';
import { followRequests } from '#shared/analysis/journey/follow.ts';
import { RequestTracer } from '#shared/analysis/journey/request-tracer.ts';
import { judgeRound } from '#shared/boards/plain/judge-round.ts';
import { createSimulation } from '#shared/engine/engines.ts';
import { drawScenario, SYSTEM_IDS } from '../support/fault-scenario.ts';
import { record, textOf } from '../support/recordings.ts';
import { sweepSeeds } from '../support/sweep.ts';

const SERVED = ['led', 'followed', 'alone', 'own-node', 'stand-in', 'reached', 'untouched'];
const BROKEN = [
  'deposed-leader',
  'overwritten',
  'vanished',
  'conflict',
  'unsettled',
  'stale',
  'contradicted',
];
/** In these, a request falls back to its own node. */
const PINNED_SEEDS = { mongodb: [7], dynamodb: [17], 'redis-cluster': [5], hbase: [10] };
/** In these, a confirmed write must vanish. Without them, a sample might never check how that is reported. */
const VANISHING_SEEDS = { 'redis-cluster': [11] };
const NAMES_UNREACHED = ['no-route-to-owner', 'unreachable-server', 'other-replica'];

/** Plays a scenario, and keeps every raw message and the state of every link four times a second. */
function play({ header, entries, until }) {
  const simulation = createSimulation(header);
  const { world } = simulation;
  const tracer = new RequestTracer(simulation);
  const [messages, moments] = [[], []];
  const note = () => {
    const down = world.nodes.filter((node) => !world.node(node).up);
    const isBlocked = (a, b) => world.isCut(a, b) || world.isCut(b, a) || down.includes(b);
    const blocked = Object.fromEntries(
      world.nodes.map((a) => [a, world.nodes.filter((b) => isBlocked(a, b))]),
    );
    moments.push({ at: world.now, down, blocked });
  };
  world.observe = (event) => {
    if (event.flight !== undefined)
      messages.push({
        kind: event.kind,
        at: event.at,
        from: event.flight.from,
        to: event.flight.to,
        isReply: event.flight.body.kind === 'reply',
      });
    else if (event.kind === 'invoked' || event.kind === 'finished') note();
    tracer.observe(event);
  };
  for (const entry of [...entries, { at: until }]) {
    while (simulation.now + 250 < entry.at) {
      simulation.advance(simulation.now + 250);
      note();
    }
    simulation.advance(entry.at);
    if (entry.command !== undefined) simulation.apply(entry);
  }
  return { simulation, world, messages, moments, routes: tracer.trace.routes };
}

const during = (items, { invoked, returned }) =>
  items.filter(({ at }) => at >= invoked && at <= (returned ?? Infinity));
const isPrompt = (one) => one.class === 'ok' && one.returned !== null && one.returned - one.invoked < 1000;

/** What a route claims about a request, compared with the raw messages and links. Returns the false claims. */
function falseClaimsOf(request, { service, obstacle }, { world, messages, moments }): string[] {
  const [sent, states] = [during(messages, request), during(moments, request)];
  const wasDeliveredTo = (node) => sent.some(({ kind, to }) => kind === 'delivered' && to === node);
  const wasUnreached = (node) =>
    states.some(({ blocked }) => world.nodes.some((from) => blocked[from].includes(node)));
  const reachOf = (node) => states.map(({ blocked }) => world.nodes.length - blocked[node].length);
  const claims: Record<string, boolean> = {};
  if (request.class === 'ok' && request.returned !== null) {
    if (service.kind === 'followed') claims['it reached the leader'] = wasDeliveredTo(service.leader);
    if (service.kind === 'reached') claims['it asked another node'] = wasDeliveredTo(request.node);
    if (service.kind === 'own-node')
      claims['no other node’s reply ended it'] = !sent.some(
        ({ kind, at, to, isReply }) =>
          kind === 'delivered' && isReply && to === request.node && at === request.returned,
      );
    if (service.kind === 'alone') claims['it needed no other node'] = request.returned === request.invoked;
  }
  if (isPrompt(request) || obstacle === null) return Object.keys(claims).filter((claim) => !claims[claim]);
  const { kind, server, leader, votes, replicas } = obstacle;
  if (kind === 'down') claims['its node was down'] = states.some(({ down }) => down.includes(request.node));
  if (NAMES_UNREACHED.includes(kind)) {
    claims['its server was out of reach'] = wasUnreached(server);
    claims['a message was stopped'] = sent.some(
      (one) => ['waits', 'lost'].includes(one.kind) && [one.from, one.to].includes(server),
    );
  }
  if (kind === 'no-route-to-leader' || kind === 'ignored-votes')
    claims['the leader was out of reach'] = wasUnreached(leader);
  if (kind === 'no-majority') {
    claims['its votes are no majority'] = 2 * votes.here <= votes.of;
    const reach = reachOf(server ?? request.node);
    claims['it reached that many'] = reach.some(
      (count) => count - (world.nodes.length - votes.of) <= votes.here && votes.here <= count,
    );
  }
  if (replicas !== undefined)
    claims['a replica was out of reach'] = replicas.here < replicas.of && world.nodes.some(wasUnreached);
  return Object.keys(claims).filter((claim) => !claims[claim]);
}

/** Confirmed writes that no copy holds, although every write that is still held was over before they began. */
function vanishedWrites(world): string[] {
  const writes = world.operations.filter(({ kind }) => kind === 'write');
  const views = world.nodes.map((node) => world.view(node));
  const isHeld = ({ key, value }) =>
    views.some(({ data, hints = [] }) =>
      [data[key], ...hints.filter((hint) => hint.key === key)].some((copy) => copy?.values.includes(value)),
    );
  const mayFollow = (other, write) =>
    other.key === write.key && (other.class !== 'ok' || other.returned >= write.invoked);
  return writes
    .filter((write) => write.class === 'ok' && write.returned !== null && !isHeld(write))
    .filter((write) => !writes.some((other) => other !== write && mayFollow(other, write) && isHeld(other)))
    .map(({ id }) => id);
}

/** An HBase region that is offline at the end has no copy, but its log still has the writes. So it gets time to reopen. */
function writesGoneForGood({ simulation, world }, system: string): string[] {
  const vanished = vanishedWrites(world);
  if (system !== 'hbase' || vanished.length === 0) return vanished;
  simulation.advance(simulation.now + 300_000);
  return vanishedWrites(world).filter((id) => vanished.includes(id));
}

/** Its own client had overwritten it before a crash, so that the loss is that of the later write. */
function wasOverwrittenBeforeCrash(write, operations, entries): boolean {
  const crashAt = entries.find(({ command }) => command.kind === 'crash')?.at ?? 0;
  return operations
    .filter(({ kind, node, key }) => kind === 'write' && node === write.node && key === write.key)
    .some((other) => isPrompt(other) && other.invoked > write.returned && other.returned < crashAt);
}

test.each(SYSTEM_IDS)('on %s, reasons and journeys agree with the raw requests and messages', (system) => {
  const pinned = [PINNED_SEEDS, VANISHING_SEEDS].flatMap((seeds) => seeds[system] ?? []);
  for (const seed of new Set([...sweepSeeds(40, 1), ...pinned])) {
    const scenario = drawScenario(system, seed);
    const { header, entries, until, description } = scenario;
    const raw = play(scenario);
    const { operations } = raw.world;
    for (const request of operations)
      expect(falseClaimsOf(request, raw.routes[request.id], raw), `${request.id} in ${description}`).toEqual(
        [],
      );

    const round = {
      text: textOf(record(header, entries, until, 30_000)),
      from: 0,
      until: { seq: entries.length, now: until },
    };
    const { nodes } = judgeRound({ ...round, system: null });
    for (const [node, { reasons }] of Object.entries(nodes)) {
      if (!operations.every((one) => one.node !== node || isPrompt(one))) continue;
      for (const { kind } of reasons)
        expect([...SERVED, ...BROKEN, 'anyway'], `${node} in ${description}`).toContain(kind);
    }

    const journeys = followRequests({ ...round, requests: operations });
    const pairs = new Set(raw.messages.map(({ from, to }) => `${from} ${to}`));
    for (const { id } of operations) {
      const { steps } = journeys[id];
      const where = `${id} in ${description}`;
      expect([steps.length >= 3, steps.length <= 7], where).toEqual([true, true]);
      expect(
        steps.map(({ at }) => at),
        where,
      ).toEqual(steps.map(({ at }) => at).sort((a, b) => a - b));
      expect(
        steps.flatMap(({ hops }) => hops).filter(({ from, to }) => !pairs.has(`${from} ${to}`)),
        where,
      ).toEqual([]);
      for (const { text, detail } of stepTextsOf(journeys[id]))
        expect(`${text} ${detail}`, where).not.toMatch(/undefined|null|, ,|^ /);
    }
    const vanished = writesGoneForGood(raw, system);
    if (VANISHING_SEEDS[system]?.includes(seed)) expect(vanished, description).not.toEqual([]);
    for (const id of vanished) {
      const write = operations.find((one) => one.id === id);
      const endings = wasOverwrittenBeforeCrash(write, operations, entries) ? ['lost', 'replaced'] : ['lost'];
      expect(nodes[write.node].tally.lost, `${id} in ${description}`).toBeGreaterThan(0);
      expect(endings, `${id} in ${description}`).toContain(journeys[id].steps.at(-1).event.ending.kind);
    }
  }
});
