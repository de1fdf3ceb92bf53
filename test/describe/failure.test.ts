import { describe, expect, test } from 'vitest';
import { findErrorEntry } from '#shared/describe/error-entry.ts';
import { failureOf, type FailureCause } from '#shared/describe/failure.ts';
import { outcomeLabel } from '#shared/describe/causes/outcome-label.ts';
import { outcomeOf } from '#shared/describe/outcome.ts';
import { findSystem, SYSTEMS } from '#shared/systems/index.ts';

test('every literal error of every system has its cause', async () => {
  const errors = new Set(SYSTEMS.flatMap((system) => system.errors.map(({ error }) => error)));
  const lines = [...errors].map((error) => `${failureOf(error).cause}: ${error}\n`).sort();
  await expect(lines.join('')).toMatchFileSnapshot('causes.txt');
});

test.each<[string, FailureCause]>([
  ['sold out: 0 left', 'sold-out'],
  ['insufficient funds: timeout has 20', 'insufficient-funds'],
  ['taken from alice, not given to bob: etcdserver: request timed out', 'half-done'],
  ['deadline: others were faster 5 times', 'conflict'],
  ['"timeout" is not a whole number', 'refused'],
  ['KeeperErrorCode = NodeExists for /timeout', 'refused'],
  ['KeeperErrorCode = ConnectionLoss for /deadline', 'disconnected'],
  ['You do not own the lock: /deadline', 'refused'],
  ['{precondition,{not_present,<<"no answer, timed out">>}}', 'refused'],
])('the keys and values in an error do not change its cause: %s', (error, cause) => {
  expect(failureOf(error)).toEqual({ cause, holder: null });
});

test.each([
  ['fail', 'context deadline exceeded', 'unanswered: timeout'],
  ['info', 'context deadline exceeded', 'unanswered: timeout'],
  ['fail', 'Lock wait timeout exceeded; try restarting transaction', 'refused: locked'],
  ['fail', 'connection refused', 'refused: unreachable'],
  ['fail', 'taken by Ada Lovelace', 'refused: taken by Ada Lovelace'],
  ['fail', 'held by timeout', 'refused: taken by timeout'],
  ['fail', 'CLUSTERDOWN The cluster is down', 'refused'],
  ['info', 'CLUSTERDOWN The cluster is down', 'unanswered'],
] as const)('%s with "%s" reads "%s"', (outcomeClass, error, label) => {
  const outcome = outcomeOf({ invoked: 0, returned: 10, class: outcomeClass, error, result: null });
  expect(outcomeLabel(outcome)).toBe(label);
});

describe('the explanation of an error', () => {
  const explain = (system: string, error: string, outcomeClass: 'fail' | 'info') =>
    findErrorEntry(findSystem(system)!.errors, error, outcomeClass)?.when;

  test('depends on whether the request may have taken effect', () => {
    expect(explain('riak', 'request timed out', 'fail')).toContain('answered a read');
    expect(explain('riak', 'request timed out', 'info')).toContain('acknowledged a write');
  });

  test('tells errors apart that differ only within quotes', () => {
    expect(explain('couchdb', '404 {"error":"not_found","reason":"deleted"}', 'fail')).toContain(
      'already deleted',
    );
  });

  test('is found whatever the key or node', () => {
    expect(explain('zookeeper', 'KeeperErrorCode = NodeExists for /lock', 'fail')).toContain(
      'already exists',
    );
    expect(explain('redis-cluster', 'Failed to connect to n2:6379.', 'fail')).toBe('The node is down.');
  });
});
