import { readFileSync } from 'node:fs';
import path from 'node:path';
import { expect, test } from 'vitest';
import { looksOf } from '#client/src/diagrams/journey/versions.ts';
import { stepTextsOf } from '#client/src/features/slow-motion/step-text.ts';
import { whyParts } from '#client/src/text/reasons/own-text.ts';
import { fatesOf } from '#shared/analysis/fates/fates.ts';
import { rankRequests } from '#shared/analysis/journey/choose.ts';
import { followRequests } from '#shared/analysis/journey/follow.ts';
import { compileScript } from '#shared/simulate/compile.ts';
import { playScenario } from '../support/fault-scenario.ts';
import { record, textOf } from '../support/recordings.ts';
import { drawRound } from '../support/varied-round.ts';

function run(name: string) {
  const script = JSON.parse(readFileSync(path.join(import.meta.dirname, 'scripts', `${name}.json`), 'utf8'));
  const scenario = { ...compileScript(script), until: script.until };
  return { ...scenario, simulation: playScenario(scenario, undefined, Infinity) };
}

/** The slow motion of the request that a script sends at a time. */
function follow(name: string, at: number) {
  const { header, entries, until, simulation } = run(name);
  const request = simulation.world.operations.find(({ invoked }) => invoked === at);
  const text = textOf(record(header, entries, until, Infinity));
  const round = { text, from: 0, until: { seq: entries.length, now: until }, requests: [request] };
  return followRequests(round)[request.id];
}

/** The slow motion of one request of a random round. */
function followDrawn(system: string, seed: number, id: string) {
  const scenario = drawRound(system, seed);
  const { header, entries, until } = scenario;
  const request = playScenario(scenario, undefined, Infinity).world.operations.find((one) => one.id === id);
  const text = textOf(record(header, entries, until, Infinity));
  const round = { text, from: 0, until: { seq: entries.length, now: until }, requests: [request] };
  return followRequests(round)[id];
}

test.each([
  ['riak-quorum', 12_000, /needs 2 of the key’s 3 replicas to store it\. Only 1 answered/],
  ['redis-wait', 12_000, /needs 1 of 1 replica to confirm it\. None answered\. WAIT returns 0/],
  ['cassandra-one-way', 12_000, /3 got it, but no answer came back/],
  ['mongodb-w5', 12_000, /needs 5 of \d replicas to store it, itself included\. Only 4 were within reach/],
  ['two-phase-lock', 14_000, /n\d has voted yes on another transaction, and is in doubt\. It holds the lock/],
  ['stale-colour-again', 14_000, /out of date\. It came from n\d, where a write .* was missing\.$/],
  ['mongodb-majority-read', 13_000, /has the newer write, but a majority read hides it/],
  [
    'transfer-half-lost',
    12_000,
    /“alice” took effect, and every copy’s .*\. The credit to “bob” took effect, and is lost/,
  ],
  ['couchdb-remove', 12_000, /kept side by side/],
  ['redis-restart', 12_000, /n2 is back\. A node has restarted without its data.*\n.*confirmed, and is lost/],
  [
    'cassandra-hint',
    12_000,
    /n2 keeps a hint.*\n.*Hints are delivered to n6 and n4\. That happens 3 s after/,
  ],
  ['riak-late-handoff', 90_000, /Replicas compare their data.*Its hints are handed over within 50 s/],
  ['riak-double-count', 80_000, /It gets 10\..*\n.*counts a change twice/],
  ['zookeeper-killed-server', 12_000, /It gets an error\. n1 reaches only 1 of 3 nodes\. A majority is 2/],
])('the slow motion of %s says what decided', (name, at, expected) => {
  const steps = stepTextsOf(follow(name, at));
  expect(steps.map(({ text, detail }) => `${text} ${detail}`).join('\n')).toMatch(expected);
});

test('a phone is told the rule, and not that no message was stopped', () => {
  const reasons = follow('two-phase-lock', 14_000).steps.flatMap(({ event }) =>
    event.kind === 'request' && event.of === 'own' ? event.reason : [],
  );
  const why = whyParts(reasons).map(({ text }) => text);
  expect(why.join('')).toMatch(/^Why\? n\d has voted yes .* until it learns the outcome\.$/);
});

test('a failed transfer is more telling than a correct read of a balance', () => {
  const { simulation } = run('bank-suggestion');
  const [first] = rankRequests(simulation.world, fatesOf(simulation), simulation.world.operations);
  expect(first.request).toMatchObject({ kind: 'transfer', class: expect.not.stringMatching('ok') });
});

test.each([
  ['dynamo', 91, 'n3-6', /It gets red\..* n3 is not a replica, but stands in for one/],
  ['primary-replica', 90, 'n5-4', /It is refused\..*“insufficient funds: alice has 15”/],
  ['riak', 91, 'n1-15', /“alice” took effect\. Whether it lasts could not be traced/],
  ['vector-clock', 120, 'n3-6', /took effect\. The conflicting writes are kept side by side\. Later, newer/],
  ['voldemort', 121, 'n5-3', /but only 2 succeeded”\n/],
  ['etcd', 90, 'n5-7', /took effect\. Later, newer writes replace it/],
  [
    'quorum',
    1031,
    'n1-7',
    /is kept\. The debit .* includes it .*\. The credit to “bob” .* includes it when the round ends\.$/,
  ],
  [
    'box-office',
    2057,
    'n5-3',
    /“carol” took effect, and is lost\. The credit to “bob” took effect\. Whether it lasts could/,
  ],
  ['couchdb', 2027, 'n6-2', /Neither its debit nor its credit is on any copy/],
  ['dynamo', 1009, 'n1-2', /counts as down if it has not answered lately.*\nn1 never got a value/],
  ['dynamo', 1010, 'n5-5', /tried n4, n1, and n3 in turn\. n4 needs 3[^]*More than one attempt was stored/],
  [
    'dynamodb',
    1013,
    'n6-10',
    /has to wait\. It must read the key first\. It must go through the leader, n4\./,
  ],
  ['voldemort', 1049, 'n7-4', /A cut ended 7 s ago[^]*has to wait\. It must read .* Only 1 answered/],
  ['quorum', 2030, 'n9-3', /has to wait\. It must read the key first/],
  ['cassandra', 2015, 'n1-2', /Only 3 answered\. It counts itself/],
  [
    'hbase',
    4025,
    'n2-2',
    /gets its confirmation\. It waited in vain for n1, and then turned to n3\. Only n3 serves/,
  ],
  ['dynamo', 4010, 'n1-2', /The key does not belong on n8, which only stood in/],
  ['mongodb', 1007, 'n5-4', /n8 and n9 have no vote/],
  ['mongodb', 1006, 'n4-15', /n7 is an arbiter/],
  ['mongodb', 2007, 'n1-3', /never confirmed\..* It is stored on 6 nodes all the same/],
  ['outbox', 6054, 'n4-12', /The picture shows the copies before that[^]*until an older write arrived late/],
  ['dynamo', 6010, 'n7-10', /At least that many answered\. Other nodes stand in[^]*kept side by side/],
  ['riak', 6019, 'n4-9', /The cut ends\. The connection[^]*At the end: n6 needs 2 .* Only 1 answered/],
  ['primary-replica', 6039, 'n3-2', /No copy ever applied .* the same value, but from another write/],
  ['redis-cluster', 8022, 'n2-9', /gets its confirmation[^]*The write from n2 took effect\./],
  ['single-copy', 7042, 'n2-2', /changed nothing\. It got no further than reading the key/],
  ['dynamo', 7010, 'n3-5', /n\d, n\d, and n\d keep hints/],
  ['quorum', 9031, 'n2-13', /was confirmed\. No copy shows it: another write won over it/],
  ['riak', 9019, 'n4-2', /does not allow these options[^]*was never confirmed/],
  ['dynamo', 6009, 'n1-17', /Earlier writes had already left a conflict/],
  ['box-office', 9057, 'n1-6', /out of date\..* That write is itself lost later/],
  ['etcd', 10001, 'n7-6', /gets an error\.(?![^]*nothing sent it again)/],
  ['riak', 10019, 'n4-4', /The connection from n4 to n1 is still stalled/],
  ['hbase', 10024, 'n4-4', /Neither its debit nor its credit is on any copy/],
  ['mongodb', 10006, 'n4-4', /It is stored on 7 nodes all the same/],
  ['box-office', 10058, 'n1-1', /At least that many agreed/],
  ['dynamodb', 11013, 'n4-7', /^(?![^]*Other writes have arrived)[^]*It is confirmed/],
  ['box-office', 11057, 'n6-6', /and is lost\..* The seat was sold twice/],
  ['mongodb', 12007, 'n9-7', /n2 writes red\. It is confirmed\..* nothing new to replicate/],
  ['etcd', 13000, 'n3-2', /gets its confirmation\..* The leader, n3, needs 5 of 8/],
  ['couchdb', 13028, 'n3-13', /^(?![^]*None answered)[^]*Only 2 answered/],
  ['primary-replica', 13039, 'n3-1', /^(?![^]*from n1 to n3 is still stalled)[^]*It is confirmed/],
  ['riak', 13018, 'n4-13', /still stalled.* The same goes for 2 more connections/],
  ['mongodb', 1, 'n2-18', /was confirmed\. The leader’s copy already had this value/],
  ['zookeeper', 14004, 'n6-4', /from n8 to n6 is still stalled[^]*A later attempt got through to n6/],
  ['cassandra', 14015, 'n3-3', /gets an error\. Meanwhile, a read repair has copied it to n2 and n6/],
  ['hbase', 14024, 'n4-4', /depends on ZooKeeper[^]*The network heals[^]*n2 takes over the key/],
  ['hbase', 14025, 'n4-2', /It waited in vain for n7, and then turned to n2/],
  [
    'primary-replica',
    14040,
    'n4-7',
    /It was stored on n1, n5, and n6, where another write has already replaced/,
  ],
  ['mongodb', 15006, 'n4-12', /does not undo the write.*\nThe write from n4 was never confirmed/],
  ['outbox', 15054, 'n7-2', /stored on 5 nodes, until an older write arrived late/],
  ['riak', 15019, 'n4-6', /It asked for w one\. The larger of w and dw applies/],
  ['couchdb', 15028, 'n2-8', /side by side\. Earlier writes had already left a conflict/],
  ['outbox', 16054, 'n3-5', /The debit from “bob” took effect\. Whether it lasts could not be traced/],
  ['mongodb', 18006, 'n2-7', /gets 60\..* n1 answers from its own copy/],
  ['mongodb', 18007, 'n4-15', /took effect\. Another write has replaced it since/],
  ['couchdb', 18027, 'n6-2', /The first write was in conflict with another before the second was sent/],
  ['voldemort', 19048, 'n5-10', /^(?![^]*had already left a conflict)[^]*kept side by side/],
  ['dynamodb', 17012, 'n2-1', /gets an error\..* waits only briefly for each attempt/],
  ['two-phase-commit', 17045, 'n2-2', /n5 says no\. When it was asked, another transaction held the lock/],
  ['quorum', 17030, 'n1-2', /^(?![^]*turned to n2)[^]*gets its confirmation/],
  ['quorum', 19030, 'n1-4', /^(?![^]*A cut ended)[^]*Its messages are slow/],
  ['cassandra', 19015, 'n1-5', /handed over within 1 s\. The replicas keep other writes instead/],
  ['mongodb', 22007, 'n2-5', /was confirmed\. The leader’s copy already had this value/],
  [
    'redis-cluster',
    22022,
    'n1-8',
    /n1 has just started or been out of touch with most masters, [^.]*\. “CLUSTERDOWN/,
  ],
  ['redis-cluster', 20022, 'n3-1', /n8 is back\. \nn6 takes over the key/],
  ['dynamodb', 22012, 'n1-2', /^(?![^]*Only 5 of the key)[^]*waits only briefly for each attempt/],
  ['hbase', 20025, 'n1-17', /has to wait\. Only n1 serves the key’s region/],
  ['two-phase-commit', 20045, 'n3-21', /Neither its debit nor its credit is on any copy/],
  ['two-phase-commit', 20046, 'n6-1', /gets an error\. Some of its messages are stopped/],
  ['cassandra', 21015, 'n5-2', /delivered to n4\. What is stored there comes from other writes/],
  ['dynamo', 23010, 'n3-4', /n3 is not a replica, but stands in for one: its answer counts although/],
  ['zookeeper', 23003, 'n2-6', /only serves reads .* A sync is not a read/],
  ['primary-replica', 24040, 'n2-2', /^(?![^]*a message that was stopped)[^]*Its messages are slow/],
  ['hbase', 24024, 'n4-10', /n5 takes over the key/],
  ['mongodb', 25007, 'n3-5', /^(?![^]*The leader, n1, is out of reach)[^]*n3 reaches only 1 of 7/],
  ['cassandra', 25015, 'n6-2', /Only 1 agreed in time\. A replica refuses once it has promised/],
  ['cassandra', 25016, 'n2-2', /^(?![^]*Only 1 answered)[^]*This holds the request up/],
  ['riak', 25018, 'n7-5', /gets its confirmation\..* n2 needs 2 of the key’s 3 replicas/],
  ['dynamodb', 26013, 'n1-2', /^(?![^]*there was a new leader)[^]*n3 answers from its own copy/],
  ['redis-cluster', 26022, 'n6-5', /That other key’s master, n1, serves it alone/],
])('in the round of %s with seed %i, %s is explained', (system, seed, id, expected) => {
  const steps = stepTextsOf(followDrawn(system, seed, id));
  expect(steps.map((step) => `${step.text} ${step.detail}`).join('\n')).toMatch(expected);
});

test.each([
  [
    'an equal sibling is another write',
    'dynamo',
    1010,
    'n5-5',
    2,
    'n2',
    'red,blue,an earlier write,red,another write',
  ],
  ['an equal value that is written later is not the rival’s', 'riak', 3018, 'n6-2', 4, 'n6', 'a later write'],
  ['a write of the value that is there is shown', 'two-phase-commit', 3045, 'n3-4', 1, 'n1', 'blue'],
  [
    'a value that a cut-off copy has kept is new elsewhere',
    'primary-replica',
    4039,
    'n2-7',
    3,
    'n1',
    'a later write',
  ],
  ['a value that comes back is a later write', 'redis-cluster', 1022, 'n6-3', 3, 'n2', 'a later write'],
  ['a write that leaves no version is shown', 'lease', 6051, 'n2-4', 1, 'n2', 'green'],
  ['a write on a slow link is not there yet', 'dynamodb', 6013, 'n3-3', 1, 'n2', 'an earlier write'],
  ['a replica has the write, whatever its label', 'outbox', 2055, 'n6-6', 1, 'n2', 'red'],
  [
    'an equal balance from a later transfer is another write',
    'outbox',
    16055,
    'n3-4',
    2,
    'n3',
    'another write',
  ],
  ['a confirmed write is shown before it is overwritten', 'cassandra', 22015, 'n3-12', 1, 'n2', 'red'],
  ['a copy has the value that it answers with', 'zookeeper', 22003, 'n6-1', 3, 'n6', '55'],
])('in the picture, %s', (_, system, seed, id, step, node, expected) => {
  const journey = followDrawn(system, seed, id);
  const looks = looksOf(journey)[journey.steps[step].nodes[node].copy];
  expect(looks.map(({ text }) => text).join()).toBe(expected);
});

test('a message that is resent before the picture is not drawn as stopped', () => {
  const { hops } = followDrawn('vector-clock', 1036, 'n6-7').steps[1];
  expect(hops.filter(({ isStopped }) => isStopped).map(({ to }) => to)).toEqual(['n2', 'n6']);
});

test('a message that is resent only after the next step is drawn as stopped', () => {
  const { hops } = followDrawn('vector-clock', 16037, 'n8-6').steps[1];
  expect(hops.filter(({ isStopped }) => isStopped).map(({ to }) => to)).toEqual(['n4', 'n5', 'n8']);
});

test('an answer that is lost on its way is drawn as stopped', () => {
  const { hops } = followDrawn('hbase', 6024, 'n2-2').steps[1];
  expect(hops.map(({ to, isStopped }) => [to, isStopped])).toEqual([
    ['n1', false],
    ['n2', true],
  ]);
});

test('a message that is resent to a node that is down is drawn as stopped', () => {
  const { hops } = followDrawn('dynamodb', 9012, 'n2-6').steps[2];
  expect(hops.filter(({ to, isStopped }) => to === 'n4' && !isStopped)).toEqual([]);
  expect(hops.some(({ to }) => to === 'n4')).toBe(true);
});

test('an equal value that appears behind a cut is not the rival’s', () => {
  const { steps, versions } = followDrawn('zookeeper', 4003, 'n6-2');
  expect(versions[steps[3].nodes['n6'].copy]).toMatchObject({ values: ['blue'], isFollowed: [false] });
});

test('a write from half a minute later is no rival', () => {
  expect(followDrawn('zookeeper', 1003, 'n1-1').requests.rival).toBeNull();
});
