import { expect, test } from 'vitest';
import { StoreUnavailable } from '#server/stores/store.ts';
import { openClass, startApp } from '../support/app.ts';
import { boundStore } from '../support/bound-store.ts';
import { BrowserLine, connectStudent, join, studentHello } from '../support/browser-line.ts';

test.each(['readSide', 'readSnapshot', 'open'])(
  'an outage during %s tells clients to retry, not that the class has ended',
  async (method) => {
    const first = await startApp();
    const room = await openClass(first.url);
    const { token } = await join(first.url, room.code);
    await first.stop();

    let isDown = false;
    const { url, app } = await startApp({
      folder: first.folder,
      wrapStore: (store) => ({
        ...boundStore(store),
        [method]: (...args) =>
          isDown
            ? Promise.reject(new StoreUnavailable('unreadable', 'Redis is down'))
            : store[method](...args),
      }),
    });
    await app.registry.idOf(room.code.replace('-', ''));
    isDown = true;
    const line = new BrowserLine(url, room.code, studentHello(token));
    expect(await line.next('gone')).toMatchObject({ reason: 'draining' });
    line.close();
    const described = await fetch(`${url}/api/classrooms/${room.code}`);
    expect([described.status, (await described.json()).error.code]).toEqual([503, 'draining']);

    isDown = false;
    await (await connectStudent(url, room.code, token)).next('seat');
  },
);
