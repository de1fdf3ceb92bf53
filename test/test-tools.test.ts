import { spawnSync } from 'node:child_process';
import { mkdirSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { expect, test } from 'vitest';
import { BROWSER, find, REDIS } from '#scripts/test-tools.ts';
import { temporaryFolder } from './support/app.ts';

function createProgram(...segments: string[]): string {
  const file = path.join(...segments);
  mkdirSync(path.dirname(file), { recursive: true });
  writeFileSync(file, '', { mode: 0o755 });
  return file;
}

test.each([
  ['linux', 'PATH', 'google-chrome'],
  ['linux', 'PATH', 'microsoft-edge'],
  ['win32', 'PROGRAMFILES(X86)', 'Microsoft/Edge/Application/msedge.exe'],
  ['win32', 'LOCALAPPDATA', 'Google/Chrome/Application/chrome.exe'],
])('on %s a browser is found under %s as %s', async (platform, variable, file) => {
  const folder = await temporaryFolder();
  const machine = { platform, env: { [variable]: folder } };
  expect(find(BROWSER, machine)).toBeUndefined();
  const program = createProgram(folder, file);
  expect(find(BROWSER, machine)).toBe(program);
  expect(find(REDIS, machine)).toBeUndefined();
});

test('on macOS a browser is found among the applications', async () => {
  const home = await temporaryFolder();
  createProgram(home, 'Applications/Microsoft Edge.app/Contents/MacOS/Microsoft Edge');
  expect(find(BROWSER, { platform: 'darwin', env: { HOME: home } })).toMatch(/\.app.Contents.MacOS./);
});

test('the integration suite names everything that is missing, and runs nothing', async () => {
  const { status, stdout, stderr } = spawnSync(process.execPath, ['scripts/test.mjs', 'integration'], {
    cwd: path.dirname(import.meta.dirname),
    env: { PATH: await temporaryFolder(), CHROMIUM: 'no-such-browser', HAPROXY: 'no-such-proxy' },
    encoding: 'utf8',
  });
  expect(stderr).toContain('Missing: redis-server 7.0 or newer.');
  expect(stderr).toContain('CHROMIUM=no-such-browser: there is no such program.');
  expect(stderr).toContain('HAPROXY=no-such-proxy: there is no such program.');
  expect({ status, stdout }).toEqual({ status: 1, stdout: '0 passed, 1 failed, 0 skipped\n' });
});
