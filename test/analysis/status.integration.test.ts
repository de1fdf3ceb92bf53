import { describe, expect, test } from 'vitest';
import { mapViewOf } from '#client/src/diagrams/map/map-view.ts';
import { groupStatusText } from '#client/src/diagrams/stage/live/group-status.ts';
import { groupsOf } from '#client/src/diagrams/status/groups.ts';
import { writeAvailabilityOf } from '#client/src/features/wall/headline/write-availability.ts';
import { accountOf } from '#shared/analysis/network/account.ts';
import { PREDICTABLE_SYSTEMS } from '#shared/analysis/network/reliable-rules.ts';
import { currentEngine } from '#shared/engine/engines.ts';
import { drawScenario, playScenario, SYSTEM_IDS } from '../support/fault-scenario.ts';
import { sweepSeeds } from '../support/sweep.ts';

/** What the manual promises about statuses. Virtual milliseconds. */
const [STALLED_MS, RECENT_MS] = [3000, 10_000];

const isServed = (request) => request.returned !== null && request.class === 'ok';
const isAboutData = ({ error }) => /conflict|obsolete|Unresolved versions|Lock wait|NOWAIT|^404/i.test(error);

/** The requests of some nodes since the network changed, straight from the history. */
function resultsOf({ world, now }, nodes, since: number, kind: string) {
  const own = world.operations.filter(
    (one) => one.kind === kind && one.invoked > since && nodes.includes(one.node) && world.node(one.node).up,
  );
  const served = own.filter(isServed);
  const unserved = own.filter((one) =>
    one.returned === null ? now - one.invoked >= STALLED_MS : !isServed(one) && !isAboutData(one),
  );
  const isRecent = ({ returned }) => returned === null || now - returned <= RECENT_MS;
  // A failure before the latest election says nothing about the new leader.
  const isCurrent = (one) => one.returned === null || one.invoked >= (world.leaders.at(-1)?.at ?? 0);
  return {
    served,
    unserved,
    hasServed: served.some(isRecent),
    hasFailed: unserved.filter(isCurrent).some(isRecent),
  };
}

const CLAIMS = [
  ['stopped', /^(.+) can no longer write$|^Nobody can write any more$/],
  ['cannot', /^(.+) cannot(?: write)?(?: yet)?$|^Nobody can write(?: yet)?$/],
  ['partly', /^(.+) can write some data$/],
  ['can', /^(.+) can write$/],
  ['writes', /^(.+) accept writes independently$/],
  ['unknown', /^No result from (.+) yet$|^Who can write\?$/],
] as const;

/** The claims of a headline about whole groups. One that names nobody is about all of them. */
function claimsIn(text: string, groups: string[]) {
  return text.split(/\.(?: |$)/).flatMap((sentence) => {
    if (sentence === '' || /healed|still differ|^Conflict/.test(sentence)) return [];
    const [claim, pattern] = CLAIMS.find(([, one]) => one.test(sentence));
    const who = pattern.exec(sentence)[1] ?? 'Everybody';
    const named = /^(Everybody|All )/.test(who) ? groups : who.split(/,? and |, | \+ /);
    return groups.filter((group) => named.includes(group)).map((group) => ({ group, claim }));
  });
}

const CARD_CLAIMS = {
  'Can write': 'can',
  'Serves only some writes': 'partly',
  'Cannot write': 'cannot',
  'Can only read': 'cannot',
  'Can read; writes untested': 'unknown',
  'No result yet': 'unknown',
};

/** Why the results contradict a claim, or null. `isGuessable`: a rule may speak where no request does. */
function contradictionOf(claim: string, results, isGuessable: boolean): string | null {
  const { served, unserved, hasServed, hasFailed } = results;
  const claimsSuccess = ['can', 'partly', 'writes'].includes(claim);
  const claimsFailure = ['partly', 'cannot', 'stopped'].includes(claim);
  if (hasFailed && (claim === 'can' || claim === 'unknown')) return 'a recent request was not served';
  if (hasServed && !claimsSuccess) return 'a recent request was served';
  if (claimsSuccess && served.length === 0 && !isGuessable) return 'no request was served';
  if (claimsFailure && unserved.length === 0 && !isGuessable) return 'no request failed';
  return claim === 'stopped' && served.length === 0 ? 'no request was ever served' : null;
}

const seen = new Set<string>();

function contradictionsAt(simulation, since: number): string[] {
  const { world, header, now } = simulation;
  const account = accountOf(simulation);
  const map = mapViewOf(account);
  const { text } = writeAvailabilityOf(account, groupsOf(world.groups, world.nodes));
  const headline = claimsIn(text, Object.keys(world.groups));
  const mayGuess = since === 0 || PREDICTABLE_SYSTEMS.includes(header.system);
  return account.groups.flatMap((group, i) => {
    const { name, nodes } = group;
    if (!nodes.some((node) => world.node(node).up)) return [];
    const [writes, reads] = ['write', 'read'].map((kind) => resultsOf(simulation, nodes, since, kind));
    const isDivided =
      account.sides.filter((side) => side.nodes.some((node) => nodes.includes(node))).length > 1;
    const isGuessable = mayGuess && (isDivided || !(writes.hasServed || writes.hasFailed));
    const card = groupStatusText(group);
    const { service } = map.groups[i];
    const claims = [
      ...headline.filter((one) => one.group === name).map(({ claim }) => [text, claim]),
      ...(card in CARD_CLAIMS ? [[card, CARD_CLAIMS[card]]] : []),
    ];
    for (const [, claim] of claims) seen.add(claim);
    const problems = [
      ...claims.map(([said, claim]) => [said, contradictionOf(claim, writes, isGuessable)]),
      [card, card === 'Serves only some reads' && reads.unserved.length === 0 && 'no read failed'],
      [
        card,
        /Can (only )?read/.test(card) && (reads.hasFailed || reads.served.length === 0) && 'it cannot read',
      ],
      [service, service === 'yes' && (writes.hasFailed || reads.hasFailed) && 'a request was not served'],
      [service, service === 'no' && (writes.hasServed || reads.hasServed) && 'a request was served'],
    ];
    return problems
      .filter(([, why]) => why)
      .map(([said, why]) => `${now} ms, ${name}: "${said}", but ${why}`);
  });
}

describe('statuses agree with the raw requests', () => {
  test.each(SYSTEM_IDS)('%s', (system) => {
    for (const seed of sweepSeeds(30, 3)) {
      const scenario = drawScenario(system, seed);
      let [since, network] = [0, '[[],[]]'];
      playScenario(scenario, (simulation) => {
        const { world, now } = simulation;
        const current = JSON.stringify([world.faults, world.nodes.filter((node) => !world.node(node).up)]);
        if (current !== network) [since, network] = [now, current];
        expect(contradictionsAt(simulation, since), scenario.description).toEqual([]);
      });
    }
  });

  test('every kind of claim was checked', () => {
    expect([...seen].sort()).toEqual(CLAIMS.map(([claim]) => claim).sort());
  });
});

/** A choice for each of a system's switches. Even seeds keep the defaults, and so do those whose choices conflict. */
function knobsFor(system: string, seed: number) {
  const { knobs, refuseKnobs } = currentEngine.systems.find(({ id }) => id === system);
  const switches = seed % 2 === 0 ? [] : knobs.filter(({ kind }) => kind !== 'integer');
  const chosen = Object.fromEntries(
    switches.map(({ name, choices = [true, false] }, i) => [
      name,
      choices[(seed >> (i + 1)) % choices.length],
    ]),
  );
  const defaults = Object.fromEntries(knobs.map((knob) => [knob.name, knob.default]));
  return refuseKnobs({ ...defaults, ...chosen }, 6) === null ? chosen : {};
}

/** Sends a write from every running node of a cluster that has had no request, and compares it with the status. */
function wrongGuessesIn(scenario, until: number): string[] {
  const entries = scenario.entries
    .filter(({ command }) => command.kind !== 'operate')
    .map((entry, i) => ({ ...entry, seq: i + 1 }));
  const simulation = playScenario({ ...scenario, entries, until }, (now, entry) => entry && accountOf(now));
  const guesses = accountOf(simulation)
    .sides.filter(({ ability }) => ability !== null && ability !== 'not yet')
    .flatMap(({ nodes, ability }) => nodes.map((node) => ({ node, ability })));
  for (const { node } of guesses) {
    const command = { kind: 'operate', node, operation: { kind: 'write', key: node, value: 'probe' } };
    simulation.apply({ seq: simulation.seq + 1, at: until, command, ref: null });
  }
  simulation.advance(until + STALLED_MS);
  return guesses
    .filter(({ ability }, i) => ability !== (isServed(simulation.world.operations[i]) ? 'can' : 'cannot'))
    .map(({ node, ability }) => `${until} ms, ${node}: ${ability}`);
}

describe('a status that no request has shown agrees with probes', () => {
  test.each(PREDICTABLE_SYSTEMS)('%s during faults', (system) => {
    for (const seed of sweepSeeds(300, 12)) {
      const scenario = drawScenario(system, seed, knobsFor(system, seed));
      expect(wrongGuessesIn(scenario, scenario.healAt - 5000), scenario.description).toEqual([]);
    }
  });

  test.each(SYSTEM_IDS)('%s before faults, and long after them', (system) => {
    for (const seed of sweepSeeds(40, 1)) {
      const scenario = drawScenario(system, seed);
      for (const until of [scenario.faultAt - 1, scenario.healAt + 60_000])
        expect(wrongGuessesIn(scenario, until), scenario.description).toEqual([]);
    }
  });
});
