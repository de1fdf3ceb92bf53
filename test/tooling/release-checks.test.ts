import { appendFileSync } from 'node:fs';
import path from 'node:path';
import { expect, onTestFinished, test, vi } from 'vitest';
import { Candidate } from '#scripts/support/release/candidate.ts';
import { runReleaseChecks } from '#scripts/support/release/checks.ts';
import { Ledger } from '#scripts/support/release/ledger.ts';
import LedgerReporter, { PLAN_VARIABLE } from '#scripts/support/release/reporter.ts';
import { temporaryCheckout } from './checkout.ts';

const REGISTRY = 'shared/engine/released/registry.json';
const FILES = {
  'package-lock.json': '{}',
  'shared/etcd.ts': '',
  'client/Page.svelte': '',
  'test/fixtures/class.json': '',
  'test/browser/canvas.test.ts': '',
  'test/browser/shop.test.ts': '',
  'test/client/page.test.ts': "import '#client/Page.svelte';",
  'test/upgrade.integration.test.ts': "read('./fixtures/class.json');",
  'test/etcd.integration.test.ts': "import '#shared/etcd.ts';",
  'test/fuzz/etcd.fuzz.ts': "import '#shared/etcd.ts';",
};
const TEST_FILES = [
  ['browser', 'test/browser/canvas.test.ts'],
  ['browser', 'test/browser/shop.test.ts'],
  ['ui', 'test/client/page.test.ts'],
  ['integration', 'test/upgrade.integration.test.ts'],
  ['integration', 'test/etcd.integration.test.ts'],
  ['sweeps', 'test/etcd.integration.test.ts'],
  ['fuzz', 'test/fuzz/etcd.fuzz.ts'],
].map(([project, file]) => ({ project, file }));
const EVERYTHING = [
  ...['browser canvas', 'browser shop', 'test', 'lint', 'lint:typed'],
  ...['ui page', 'integration upgrade', 'fuzz etcd', 'sweeps etcd'],
];

/** A checkout whose checks only note that they ran. Their results reach the ledger through the real reporter. */
function releaseCandidate() {
  const { root, write } = temporaryCheckout(FILES);
  const ledger = new Ledger(path.join(root, '.git/release-checks'));
  const settingsOf = new Map();
  let attempts = 0;
  onTestFinished(() => void vi.unstubAllEnvs());

  function attempt({
    failing = '',
    state = 'failed',
    rejecting = '',
    isChangedSinceRelease = () => true,
  } = {}) {
    const commit = `commit-${attempts++}`;
    write(REGISTRY, JSON.stringify({ 13: { commit } }));
    const ran = [];
    const run = (script, args, settings) => {
      const start = (name) => {
        ran.push(name);
        settingsOf.set(name, settings);
        return name !== failing;
      };
      if (args.length === 0) return start(script);
      vi.stubEnv(PLAN_VARIABLE, settings[PLAN_VARIABLE]);
      const errors = [];
      const reporter = new LedgerReporter();
      reporter.onInit({ state: { getUnhandledErrors: () => errors } });
      const due = TEST_FILES.filter(
        ({ project, file }) => args.includes(`--project=${project}`) && args.includes(file),
      );
      const results = due.map(({ project, file }) => {
        const name = `${project} ${path.basename(file).split('.')[0]}`;
        const states = start(name) ? ['passed'] : ['passed', state];
        reporter.onTestModuleEnd({
          project: { name: project },
          relativeModuleId: file,
          state: () => (states.includes('failed') ? 'failed' : 'passed'),
          children: { allTests: () => states.map((each) => ({ result: () => ({ state: each }) })) },
        });
        if (name === rejecting) errors.push(new Error('An unhandled rejection'));
        return name !== failing;
      });
      reporter.onTestRunEnd();
      return results.every(Boolean) && errors.length === 0;
    };
    const context = {
      candidate: new Candidate(root, commit),
      ledger,
      testFiles: TEST_FILES,
      isChangedSinceRelease,
    };
    const check = () => runReleaseChecks({ ...context, run, log: () => {} });
    if (failing === '' && rejecting === '') check();
    else expect(check).toThrow('failed: see the messages above');
    return ran;
  }
  return { attempt, write, ledger, settingsOf };
}

test('a release runs every check once, with the sweeps whole and the fuzz run at its own size', () => {
  const { attempt, settingsOf } = releaseCandidate();
  expect(attempt()).toEqual(EVERYTHING);
  const full = {
    NODE_ENV: 'test',
    FULL_SWEEPS: '1',
    SEED: undefined,
    FIRST_SEED: '1',
    FUZZ_SEEDS: '600',
    ROUNDS: '5',
  };
  for (const name of ['browser canvas', 'ui page', 'sweeps etcd', 'fuzz etcd'])
    expect(settingsOf.get(name)).toMatchObject(full);
  expect(settingsOf.get('test')).toMatchObject({ NODE_ENV: 'test', FULL_SWEEPS: undefined, SEED: undefined });
});

test.each(EVERYTHING.slice(1))('a release stops if %s fails, and resumes there', (failing) => {
  const { attempt } = releaseCandidate();
  const index = EVERYTHING.indexOf(failing);
  expect(attempt({ failing })).toEqual(EVERYTHING.slice(0, index + 1));
  expect(attempt()).toEqual(EVERYTHING.slice(index));
});

test.each([
  ['test/browser/shop.test.ts', ['browser shop', 'test', 'lint']],
  ['test/fixtures/class.json', ['test', 'lint', 'integration upgrade']],
  ['client/Page.svelte', EVERYTHING.slice(0, 6)],
  ['shared/etcd.ts', [...EVERYTHING.slice(0, 5), 'fuzz etcd', 'sweeps etcd']],
  ['package-lock.json', EVERYTHING],
])('a fix to %s repeats only %j', (file, expected) => {
  const { attempt, write } = releaseCandidate();
  attempt();
  write(file, `${FILES[file]}\n`);
  expect(attempt()).toEqual(expected);
});

test('the suite that has failed most often runs first, also in the next release', () => {
  const { attempt, ledger } = releaseCandidate();
  for (const failing of ['lint', 'sweeps etcd', 'sweeps etcd']) attempt({ failing });
  attempt();
  ledger.forgetPasses();
  const others = EVERYTHING.filter((name) => name !== 'lint' && name !== 'sweeps etcd');
  expect(attempt()).toEqual(['sweeps etcd', 'lint', ...others]);
});

test('only checks that would run the same cases are trusted since the last release', () => {
  const ran = releaseCandidate().attempt({ isChangedSinceRelease: () => false });
  expect(EVERYTHING.filter((name) => !ran.includes(name))).toEqual(['integration upgrade', 'fuzz etcd']);
});

test('a file that was interrupted runs again, and so do those before an unhandled error', () => {
  const interrupted = releaseCandidate();
  interrupted.attempt({ failing: 'browser shop', state: 'skipped' });
  appendFileSync(interrupted.ledger.file, '\nhalf a li');
  expect(interrupted.attempt()).toEqual(EVERYTHING.slice(1));
  expect(interrupted.attempt()).toEqual([]);

  const rejected = releaseCandidate();
  rejected.attempt({ rejecting: 'browser shop' });
  expect(rejected.attempt()).toEqual(EVERYTHING);
});
