import path from 'node:path';
import { expect, test, vi } from 'vitest';
import {
  chooseVersion,
  closeChangelog,
  runReleaseChecks,
  skipPassedChecks,
} from '#scripts/support/release.ts';
import { temporaryFolder } from '../support/app.ts';

test.each([
  ['0.3.0-dev', undefined, true, '0.3.0'],
  ['0.3.0-dev', '0.3.0', true, '0.3.0'],
  ['0.3.1', undefined, true, '0.4.0'],
  ['0.3.1', undefined, false, '0.3.2'],
  ['0.9.0', '0.10.0', false, '0.10.0'],
])('after %s, with %s requested and a new engine %s, comes %s', (current, requested, isNewEngine, next) => {
  expect(chooseVersion(current, requested, isNewEngine)).toBe(next);
});

test.each([
  ['0.3.0', 'must be later than 0.3.0'],
  ['0.2.9', 'must be later than 0.3.0'],
  ['v0.4', 'is not a version'],
])('version %s is refused after 0.3.0', (requested, message) => {
  expect(() => chooseVersion('0.3.0', requested, false)).toThrow(message);
});

test('unreleased changes become those of the version', () => {
  expect(closeChangelog('# Changelog\n\n## Unreleased\n\n- A fix.\n', '1.0.0', '2027-01-05')).toBe(
    '# Changelog\n\n## 1.0.0 (2027-01-05)\n\n- A fix.\n',
  );
});

const CHECKS = [
  'npm run lint',
  'npm run lint:typed',
  'npm run fuzz -- --project fuzz --shard=1/3',
  'npm run fuzz -- --project fuzz --shard=2/3',
  'npm run fuzz -- --project fuzz --shard=3/3',
  'npm run fuzz -- --project sweeps --shard=1/2',
  'npm run fuzz -- --project sweeps --shard=2/2',
  'npm run test:integration -- --project ui --project ui-integration --project superseded',
  'npm run test:integration -- --project browser --project webkit',
];

test('a release runs the lint, every sweep whole and the fuzz run at its own size, whatever the environment says', () => {
  const run = vi.fn(() => true);
  runReleaseChecks(run, {
    PATH: '/bin',
    NODE_ENV: 'production',
    SEED: '42',
    FIRST_SEED: '9',
    FUZZ_SEEDS: '3',
    ROUNDS: '1',
  });
  const env = {
    PATH: '/bin',
    NODE_ENV: 'test',
    FIRST_SEED: '1',
    FUZZ_SEEDS: '600',
    ROUNDS: '5',
    FULL_SWEEPS: '1',
  };
  expect(run.mock.calls).toEqual(CHECKS.map((command) => [command, env]));
});

test.each(CHECKS)('a release stops if %s fails', (failing) => {
  expect(() => runReleaseChecks((command) => command !== failing, {})).toThrow(`"${failing}" failed`);
});

test('another attempt continues at the check that failed, unless the commit has changed', async () => {
  const file = path.join(await temporaryFolder(), 'passed');
  const attempt = (candidate: string) => {
    const run = vi.fn((command) => command !== CHECKS[2]);
    expect(() => runReleaseChecks(skipPassedChecks(run, file, candidate), {})).toThrow(CHECKS[2]);
    return run.mock.calls.map(([command]) => command);
  };
  expect(attempt('0.8.0 at abc')).toEqual(CHECKS.slice(0, 3));
  expect(attempt('0.8.0 at abc')).toEqual([CHECKS[2]]);
  expect(attempt('0.8.0 at def')).toEqual(CHECKS.slice(0, 3));
});
