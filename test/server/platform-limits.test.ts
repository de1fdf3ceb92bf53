import fs from 'node:fs/promises';
import { expect, onTestFinished, test, vi } from 'vitest';
import { realClock } from '#server/base/clock.ts';
import { platform } from '#server/platform/node.ts';
import { openFileStore } from '#server/stores/file.ts';
import { temporaryFolder } from '../support/app.ts';
import { linesOf } from '../support/recordings.ts';

/** The real disk with one rule of Windows: a file that is open cannot be replaced. */
function windowsDisk() {
  const open = new Map();
  return {
    ...fs,
    async open(file, flags) {
      const handle = await fs.open(file, flags);
      open.set(handle, file);
      return handle;
    },
    async rename(from, to) {
      if ([...open].some(([handle, file]) => file === to && handle.fd !== -1))
        throw Object.assign(new Error('the file is open'), { code: 'EPERM' });
      await fs.rename(from, to);
    },
  };
}

test('on Windows a recording reopens after a takeover from a silent server', async () => {
  const lock = { verify: async () => undefined, release: async () => undefined, tookFromSilent: true };
  const store = await openFileStore(await temporaryFolder(), windowsDisk(), {
    lock: async () => lock,
    clock: realClock,
  });
  onTestFinished(() => store.close());
  const lines = linesOf('small', 5);
  await (await store.create('small', lines.slice(0, -1))).close();
  const { log } = await store.open('small');
  await log.append(lines.slice(-1));
  await log.close();
  expect(await store.list()).toMatchObject([{ bytes: Buffer.byteLength(`${lines.join('\n')}\n`) }]);
});

test('as PID 1, which ignores its own SIGKILL, the server still dies when it is killed', () => {
  const kill = vi.spyOn(process, 'kill').mockReturnValue(true);
  const exit = vi.spyOn(process, 'exit').mockReturnValue(undefined);
  onTestFinished(() => void [kill, exit].forEach((spy) => spy.mockRestore()));
  platform.crash();
  expect(kill).toHaveBeenCalledWith(process.pid, 'SIGKILL');
  expect(exit).toHaveBeenCalledWith(137);
});
