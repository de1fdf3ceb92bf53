import { execFileSync, spawnSync } from 'node:child_process';
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import os from 'node:os';
import path from 'node:path';
import { expect, onTestFinished, test, vi } from 'vitest';
import { affectedTests, testsAffectedSince } from '#scripts/support/affected-tests.mjs';
import { failedTests, recordResult } from '#scripts/support/failed-tests.mjs';
import SummaryLine from './reporter.ts';

const SOURCES = {
  'package.json': '{ "imports": { "#disk": "./server/disk.ts" } }',
  'vitest.config.ts': "setupFiles: ['./test/support/setup.ts']",
  'shared/sum.ts': "import './digits.ts'; const role = 'client';",
  'shared/digits.ts': "import './sum.ts';",
  'shared/unused.ts': '',
  'server/app.ts': "import { disk } from '#disk'; new Worker(path.join(import.meta.dirname, 'thread.mjs'));",
  'server/disk.ts': '',
  'server/thread.mjs': '',
  'client/Page.svelte': '',
  'docs/page.md': '',
  'README.md': '',
  'scripts/zip.mjs': '',
  'test/support/setup.ts': '',
  'test/support/process.ts': "import { spawn } from 'node:child_process';",
  'test/fixtures/old/1.json': '',
  'test/fixtures/unnamed.json': '',
  'test/app.test.ts': "await import('../server/app.ts');",
  'test/browser/page.test.ts': '',
  'test/files.test.ts': "read(`./fixtures/old/${name}`); read(path.join(root, 'docs'));",
  'test/process.test.ts': "import './support/process.ts'; run('scripts/zip.mjs');",
  'test/sum.test.ts': "import '#shared/sum.ts?raw'; import '../shared/deleted.ts'; const role = 'client';",
};
const ALL = ['app', 'page', 'files', 'process', 'sum'];
const names = (files: string[]) => files.map((file) => path.basename(file, '.test.ts'));

test.each([
  ['test/sum.test.ts', ['sum']],
  ['test/deleted.test.ts', []],
  ['test/support/process.ts', ['process']],
  ['test/fixtures/old/1.json', ['files']],
  ['shared/digits.ts', ['page', 'process', 'sum']],
  ['shared/deleted.ts', ['page', 'process', 'sum']],
  ['shared/unused.ts', ['page', 'process']],
  ['server/disk.ts', ['app', 'page', 'process']],
  ['server/thread.mjs', ['app', 'page', 'process']],
  ['client/Page.svelte', ['page']],
  ['scripts/zip.mjs', ['process']],
  ['docs/page.md', ['page', 'files']],
  ['README.md', []],
  ['package-lock.json', ALL],
  ['.ci/run', ALL],
  ['scripts/test.mjs', ALL],
  ['test/support/setup.ts', ALL],
  ['test/fixtures/unnamed.json', ALL],
])('a change to %s affects %j', (changed, expected) => {
  expect(names(affectedTests(new Map(Object.entries(SOURCES)), [changed]))).toEqual(expected);
});

function temporaryRoot(): string {
  const root = mkdtempSync(path.join(os.tmpdir(), 'quorum-call-since-'));
  onTestFinished(() => rmSync(root, { recursive: true }));
  return root;
}

test('committed, uncommitted and untracked changes all count, and so does the old name of a moved file', () => {
  const root = temporaryRoot();
  const identity = [
    '-c',
    'user.name=Test',
    '-c',
    'user.email=test@example.org',
    '-c',
    'commit.gpgsign=false',
  ];
  const git = (...args: string[]) =>
    execFileSync('git', [...identity, ...args], { cwd: root, stdio: 'pipe' });
  const write = (file: string, text: string) => {
    mkdirSync(path.dirname(path.join(root, file)), { recursive: true });
    writeFileSync(path.join(root, file), text);
  };
  git('init');
  for (const name of ['committed', 'edited', 'moved', 'same']) {
    write(`shared/${name}.ts`, `// ${name}`);
    write(`test/${name}.test.ts`, `import '../shared/${name}.ts';`);
  }
  git('add', '.');
  git('commit', '-m', 'First');
  expect(testsAffectedSince(root, 'HEAD')).toEqual([]);
  write('shared/committed.ts', '');
  git('mv', 'shared/moved.ts', 'shared/elsewhere.ts');
  git('commit', '-am', 'Second');
  write('shared/edited.ts', '');
  write('test/new.test.ts', '');
  expect(names(testsAffectedSince(root, 'HEAD~1'))).toEqual(['committed', 'edited', 'moved', 'new']);
});

test('an unknown commit fails the run', () => {
  const args = ['scripts/test.mjs', 'integration', '--since', 'no-such-commit'];
  const cwd = path.join(import.meta.dirname, '..');
  expect(spawnSync(process.execPath, args, { cwd, encoding: 'utf8' })).toMatchObject({
    status: 1,
    stdout: '0 passed, 1 failed, 0 skipped\n',
    stderr: expect.stringContaining('no-such-commit'),
  });
});

test('a file counts as failed until all of its tests have passed', () => {
  const root = temporaryRoot();
  vi.stubEnv('TEST_SUMMARY_FILE', path.join(root, 'summary'));
  onTestFinished(() => void vi.unstubAllEnvs());
  const module = (name: string, ...states: string[]) => ({
    relativeModuleId: `test/${name}.test.ts`,
    children: { allTests: () => states.map((state) => ({ result: () => ({ state }) })), allSuites: () => [] },
    errors: () => [],
    state: () => (states.includes('failed') ? 'failed' : 'passed'),
  });
  expect(failedTests(root)).toEqual([]);
  for (const name of ['fixed', 'filtered', 'not-run']) recordResult(root, `test/${name}.test.ts`, true);
  const reporter = new SummaryLine();
  reporter.onInit({ config: { root } });
  reporter.onTestRunEnd(
    [
      module('fixed', 'passed'),
      module('filtered', 'passed', 'skipped'),
      module('broken', 'passed', 'failed'),
      module('rejects', 'passed'),
    ],
    [{ VITEST_TEST_PATH: path.join(root, 'test/rejects.test.ts') }],
  );
  expect(names(failedTests(root)).sort()).toEqual(['broken', 'filtered', 'not-run', 'rejects']);
});
