import { spawnSync } from 'node:child_process';
import path from 'node:path';
import { pathToFileURL } from 'node:url';
import { expect, onTestFinished, test, vi } from 'vitest';
import { affectedTests, testsAffectedSince } from '#scripts/support/affected-tests.ts';
import { failedTests, recordResult } from '#scripts/support/failed-tests.ts';
import { lastRelease } from '#scripts/support/working-tree.ts';
import SummaryLine from '../reporter.ts';
import { temporaryCheckout } from './checkout.ts';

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
  ['client/Page.svelte', ['page', 'process']],
  ['scripts/zip.mjs', ['process']],
  ['docs/page.md', ['page', 'files', 'process']],
  ['README.md', []],
  ['package-lock.json', ALL],
  ['vitest.config.ts', ALL],
  ['test/tsconfig.json', ALL],
  ['scripts/test.mjs', ALL],
  ['test/support/setup.ts', ALL],
  ['test/fixtures/unnamed.json', ALL],
])('a change to %s affects %j', (changed, expected) => {
  expect(names(affectedTests(new Map(Object.entries(SOURCES)), [changed]))).toEqual(expected);
});

test.each([
  ['a glob', "import.meta.glob('./cases/*.fuzz.ts');", 'test/a/cases/one.fuzz.ts'],
  ['a glob in its own folder', "import.meta.glob(['./*.fuzz.ts']);", 'test/a/one.fuzz.ts'],
  ['a computed import', 'await import(`./${name}/subject.ts`);', 'test/a/etcd/subject.ts'],
  ['a listing of its own folder', 'readdirSync(import.meta.dirname);', 'test/a/etcd/one.ts'],
  ['a path after a placeholder', 'read(`${root}/docs/page.md`);', 'docs/page.md'],
  ['a folder that the server reads', "import '#server/engines.ts';", 'client/public/engines/5.js'],
  ['a glob in a page', "import '#client/page.ts';", 'client/boards/shop/messages.ts'],
  ['the build', "exportSite('dist/client');", 'client/translations/de.po'],
])('a test depends on what it reaches through %s', (_, text, changed) => {
  const sources = new Map([
    ['server/engines.ts', "const FOLDERS = ['client/public/engines'];"],
    ['client/page.ts', "import.meta.glob('./boards/*/messages.ts');"],
    ['test/a/user.test.ts', text],
    ['test/b/other.test.ts', `// Unlike '${changed}', this is only a comment.\nget('/docs');`],
    [changed, ''],
  ]);
  expect(affectedTests(sources, [changed])).toEqual(['test/a/user.test.ts']);
});

test('the last release is found by its subject, and a shallow clone has none', () => {
  const { root, git, commit } = temporaryCheckout();
  commit('First');
  expect(lastRelease(root)).toBeNull();
  commit('Release 0.9.0');
  const latest = commit('Release 0.10.0', 'The engine is unchanged.');
  commit('Release sent packets');
  commit('Explain the procedure', 'Release 1.0.0');
  expect(lastRelease(root)).toBe(latest);
  git('clone', '--depth=2', pathToFileURL(root).href, 'shallow');
  expect(lastRelease(path.join(root, 'shallow'))).toBeNull();
});

test('committed, uncommitted and untracked changes all count, and so does the old name of a moved file', () => {
  const { root, git, write, commit } = temporaryCheckout();
  for (const name of ['committed', 'edited', 'moved', 'same']) {
    write(`shared/${name}.ts`, `// ${name}`);
    write(`test/${name}.test.ts`, `import '../shared/${name}.ts';`);
  }
  commit('First');
  expect(testsAffectedSince(root, 'HEAD')).toEqual([]);
  write('shared/committed.ts', '');
  git('mv', 'shared/moved.ts', 'shared/elsewhere.ts');
  commit('Second');
  write('shared/edited.ts', '');
  write('test/new.test.ts', '');
  expect(names(testsAffectedSince(root, 'HEAD~1'))).toEqual(['committed', 'edited', 'moved', 'new']);
});

test('an unknown commit fails the run', () => {
  const args = ['scripts/test.mjs', 'integration', '--since', 'no-such-commit'];
  const cwd = path.join(import.meta.dirname, '../..');
  expect(spawnSync(process.execPath, args, { cwd, encoding: 'utf8' })).toMatchObject({
    status: 1,
    stdout: '0 passed, 1 failed, 0 skipped\n',
    stderr: expect.stringContaining('no-such-commit'),
  });
});

test('a file counts as failed until all of its tests have passed', () => {
  const { root } = temporaryCheckout();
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
