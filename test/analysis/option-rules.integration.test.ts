import * as v from 'valibot';
import { describe, expect, test } from 'vitest';
import { whyParts } from '#client/src/text/reasons/own-text.ts';
import { badgeText } from '#client/src/text/reasons/steps/badge-text.ts';
import { reasonText } from '#client/src/text/reasons/steps/step-reason.ts';
import { Reason } from '#shared/analysis/review/model.ts';
import { isUnmet } from '#shared/analysis/rules/model.ts';
import { SYSTEM_IDS } from '../support/fault-scenario.ts';
import { CLIENT, NETWORKS, OptionRun, sweep, systemOf, type Network } from './option-runs.ts';

const textOf = ({ reason }) => reasonText(reason, CLIENT).detail;

/** Where an error says how many nodes were needed, and how many answered. */
const COUNTS_IN_ERRORS = [
  /(?<needed>\d+) (?:replica were|responses were|gets|puts) required,? but only (?<have>\d+)/,
  /\((?<needed>\d+) required but only \d+ alive/,
  /[RW]=(?<needed>\d+), (?:healthy=|(?:acks|replies)=(?<have>\d+))/,
  /P[RW]-value unsatisfied: \d+\/(?<needed>\d+)/,
  /node_confirms-value unsatisfied: (?<have>\d+)\/(?<needed>\d+)/,
];

/** What an error of each kind demands of the explanation. */
const WORDS_FOR_ERRORS: [RegExp, RegExp][] = [
  [/(CAS write|read) query at consistency (LOCAL_)?SERIAL/, /Paxos/],
  [/COUNTER write|SIMPLE write|puts required|W=\d/, /^A write needs/],
  [/gets required|R=\d|read_failure/, /^A read needs|starts with a read/],
  [/P[RW]-value/, /“primary”/],
  [/node_confirms-value/, /“nodeConfirms”/],
  [/NOREPLICAS/, /“minReplicasToWrite”/],
  [/only supported for writes|You must use|values invalid|Invalid (operation|rev)/, /never allows/],
  [/data-bearing/, /more confirmations than/],
];

/** Each claim of a request's explanation, with whether its answer and the network bear it out. */
function claimsOf(outcome, network: Network): Record<string, boolean> {
  const { request, isServed, reason, run, knobs } = outcome;
  const { rule } = reason;
  const [text, error] = [textOf(outcome), request.error ?? ''];
  const stated = COUNTS_IN_ERRORS.map((pattern) => pattern.exec(error)?.groups).find(Boolean);
  const isMet = rule !== undefined && !isUnmet(rule);
  const isCutOff = network !== 'healthy';
  const { header, plan } = run.simulation;
  const isOwner = plan.system.placement?.(request.key, header.nodes, plan.knobs)?.includes(CLIENT) ?? true;
  const withinReach = Number(isOwner && rule?.step !== 'backups');
  return {
    'it can be stored': v.is(Reason, reason),
    // Such a leader cannot serve a read before its first write, which no rule describes.
    'it is explained': text !== '' || knobs.electionNoOp === false,
    'it is short': text.split(' ').length <= 30,
    'it has no jargon': !/replica|commit|\blog\b|Raft|vnode|quorum|\bslot|\bregion\b/.test(text),
    'it needs as many nodes as the error': stated === undefined || rule?.needed === Number(stated.needed),
    'it counts the answers of the error': stated?.have === undefined || rule?.have === Number(stated.have),
    'it names what the error names': WORDS_FOR_ERRORS.every(
      ([cause, words]) => !cause.test(error) || words.test(text),
    ),
    'a failure is not explained by a rule that was met': isServed || !isMet || text === '',
    'a success is not explained by a rule that was missed':
      !isServed || isMet || request.result.applied === false || text.includes('carries on without'),
    'a node that is cut off gets no help':
      !isCutOff ||
      !isMet ||
      (rule.kind === 'count' ? rule.hasStandIns || rule.needed <= withinReach : rule.node === CLIENT),
    'a healthy network is not blamed': isCutOff || !/reach|stand(ing)? in|get through/.test(text),
  };
}

describe.each(SYSTEM_IDS)('%s', (system) => {
  test.each(NETWORKS)('explains every option and setting as it was answered: %s', (network) => {
    const outcomes = sweep(system, network);
    const faults = outcomes.flatMap((outcome) => {
      const { kind, options, error } = outcome.request;
      const where = JSON.stringify({ ...outcome.knobs, kind, options, error, text: textOf(outcome) });
      return Object.entries(claimsOf(outcome, network)).flatMap(([claim, holds]) =>
        holds ? [] : `${claim}: ${where}`,
      );
    });
    expect(faults).toEqual([]);

    const tried = outcomes.flatMap(({ request }) => Object.keys(request.options ?? {}));
    const ofData = systemOf(system).options.filter(
      ({ kinds }) => kinds.includes('read') || kinds.includes('write'),
    );
    expect(tried).toEqual(expect.arrayContaining(ofData.map(({ name }) => name)));
  });
});

const read = (options = {}) => ({ kind: 'read', key: 'key0', options });
const write = (options = {}) => ({ kind: 'write', key: 'key0', value: 'red', options });
const STRONG = { mode: 'global-strong' };

test.each<[string, object, Network, object, RegExp]>([
  ['cassandra', {}, 'long cut', write({ consistency: 'ANY' }), /^At the level ANY/],
  ['cassandra', {}, 'long cut', write({ consistency: 'ANY', if: 'NOT EXISTS' }), /Paxos.* 2 of the key’s 3/],
  ['cassandra', {}, 'healthy', write({ consistency: 'ANY', if: 'NOT EXISTS' }), /Paxos.* 2 of the key’s 3/],
  ['cassandra', {}, 'healthy', write({ if: 'blue' }), /condition, which the stored value does not meet/],
  [
    'cassandra',
    { consistency: 'ANY' },
    'long cut',
    { kind: 'increment', key: 'key0' },
    /^A write .* 1 of the key’s 3/,
  ],
  ['cassandra', {}, 'healthy', read({ consistency: 'SERIAL' }), /Paxos/],
  ['riak', {}, 'long cut', write(), /2 of the key’s 3 nodes\. Other nodes stand in/],
  ['riak', {}, 'long cut', write({ pw: 2 }), /2 of the key’s own “primary” nodes.* refuses/],
  ['riak', {}, 'healthy', write({ w: 1 }), /2 of the key’s 3 nodes\. The option “dw”/],
  ['dynamo', { r: 1 }, 'just cut', read(), /1 of the key’s 3 nodes\. Other nodes stand in/],
  ['dynamo', {}, 'just cut', read(), /Even with other nodes standing in, too few answer/],
  ['voldemort', { requiredReads: 3 }, 'just cut', write(), /starts with a read, which needs 3 of/],
  ['couchdb', { mode: 'cluster' }, 'healthy', write({ w: 3 }), /3 of the key’s 3 nodes\.$/],
  ['dynamodb', STRONG, 'healthy', write(), /3 regions, and the request needs answers from 2 of them\.$/],
  [
    'dynamodb',
    STRONG,
    'healthy',
    read({ consistentRead: true }),
    /3 regions, and the request needs answers from 2 of them\.$/,
  ],
  [
    'dynamodb',
    STRONG,
    'long cut',
    write(),
    /3 regions, and the request needs answers from 2 of them\. n1 cannot get answers from that many\.$/,
  ],
  [
    'dynamodb',
    {},
    'healthy',
    write({ condition: 'blue' }),
    /condition, which the stored value does not meet/,
  ],
  ['etcd', {}, 'long cut', read({ consistency: 'serializable' }), /^n1 answers from its own copy/],
  ['etcd', {}, 'healthy', read(), /must hear from 4 of 6 nodes/],
  ['etcd', { readMode: 'lease' }, 'healthy', read(), /answers alone during its lease/],
  ['zookeeper', {}, 'healthy', read({ sync: true }), /needs the leader/],
  ['zookeeper', { readOnlyMode: true }, 'long cut', write(), /serves only reads\.$/],
  ['mongodb', {}, 'just cut', write({ w: 1 }), /^n1 confirms a write at once/],
  [
    'mongodb',
    {},
    'just cut',
    write({ w: 5, wtimeout: 500 }),
    /needs 5 of 6 nodes.* n1 cannot get answers from that many/,
  ],
  ['mongodb', {}, 'healthy', write({ wtimeout: 1 }), /needs 4 of 6 nodes.* did not finish in time/],
  ['mongodb', {}, 'just cut', read({ readConcern: 'majority' }), /knows a majority has stored/],
  [
    'mongodb',
    {},
    'healthy',
    read({ readConcern: 'linearizable', session: 'causal', readPreference: 'secondary' }),
    /never allows/,
  ],
  ['redis-cluster', {}, 'healthy', write({ wait: { replicas: 1, timeout: 500 } }), /1 node besides n\d\.$/],
  ['primary-replica', { mode: 'synchronous' }, 'just cut', write(), /5 nodes besides n1/],
])('%s with %j, %s: %j', (system, knobs, network, request, expected) => {
  expect(textOf(new OptionRun(system, knobs).enter(network).send(request))).toMatch(expected);
});

test('a causal read on MongoDB waits for its member to catch up', () => {
  const run = new OptionRun('mongodb', {});
  run.apply({
    kind: 'cut',
    from: { nodes: ['n6'] },
    to: { nodes: ['n1', 'n2', 'n3', 'n4', 'n5'] },
    oneWay: false,
    traffic: 'replicas',
  });
  run.send(write({ session: 'causal' }), 'n6');
  const outcome = run.send(read({ session: 'causal', readPreference: 'nearest', maxTimeMS: 2000 }), 'n6');
  expect(textOf(outcome)).toBe('The read waits until n6 has every write that this client has already seen.');
});

test('a read for a secondary says so if only the primary is within reach', () => {
  const run = new OptionRun('mongodb', { serverSelectionTimeoutMS: 2000, electionTimeoutMillis: 60_000 });
  run.wait(80_000).apply({ kind: 'isolate', node: run.simulation.world.leader }).wait(45_000);
  const outcome = run.send(read({ readPreference: 'secondary' }), run.simulation.world.leaders[0].node);
  expect(outcome.reason.rule).toMatchObject({ state: 'no-secondary' });
});

describe('locks', () => {
  const lock = (value: string) => ({ kind: 'lock', key: 'printer', value });

  test.each(['etcd', 'zookeeper', 'lease', 'cassandra'])(
    'on %s, the holder is named, and not a cut elsewhere',
    (system) => {
      const run = new OptionRun(system, {}, 'lock').apply({ kind: 'isolate', node: 'n5' }).wait(20_000);
      run.send(lock('Ada'), 'n3');
      const outcome = run.wait(500).send(lock('Grace'), 'n4');
      const expected = 'n3 holds the lock, and only one client can hold it at a time.';
      expect(textOf(outcome)).toBe(expected);
      expect(
        whyParts([outcome.reason])
          .map(({ text }) => text)
          .join(''),
      ).toBe(`Why? ${expected}`);
      expect(badgeText(outcome.reason.rule)).toBe('n3: holds the lock');
    },
  );

  test('a client that is cut off is kept out by the cut, and not by the holder', () => {
    const run = new OptionRun('etcd', {}, 'lock');
    run.send(lock('Ada'), 'n3');
    expect(textOf(run.enter('just cut').send(lock('Grace')))).toMatch(
      /n1 cannot get answers from that many\.$/,
    );
  });

  test('a former holder’s write is refused for its fencing token', () => {
    const run = new OptionRun('lease', {}, 'lock');
    const page = { kind: 'write', key: 'page', value: 'Ada' };
    run.send(lock('Ada'), 'n3');
    run.apply({ kind: 'isolate', node: 'n3' }).wait(15_000).send(lock('Grace'), 'n4');
    run.send(page, 'n4');
    const outcome = run.apply({ kind: 'heal', between: null }).wait(30_000).send(page, 'n3');
    expect(outcome.reason.rule).toEqual({ kind: 'state', state: 'stale-token', node: 'n2' });
  });

  test.each(['etcd', 'zookeeper', 'lease'])('on %s, only the holder can release the lock', (system) => {
    const outcome = new OptionRun(system, {}, 'lock').send({ kind: 'unlock', key: 'printer' }, 'n3');
    expect(textOf(outcome)).toBe('n3 does not hold the lock, so there is nothing to release.');
  });
});

test.each(['lease', 'mongodb', 'dynamodb'])(
  'on %s, no rule is named for a value of the wrong type',
  (system) => {
    const run = new OptionRun(system, {});
    run.send(write());
    const outcome = run.send({ kind: 'increment', key: 'key0' });
    expect([outcome.request.class, outcome.reason.rule, textOf(outcome)]).toEqual(['fail', undefined, '']);
  },
);
