import type { Server } from 'node:http';
import type { AddressInfo } from 'node:net';
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { BrowserClass, latestOperation, operate, type Room } from '../support/browser.ts';
import { SteppedStage } from '../support/browser-stepped.ts';
import { startPlainProxy } from '../support/plain-proxy.ts';
import { fromMenu } from '../support/dashboard.ts';

describe('below a path of another server', () => {
  const env: Record<string, string> = {};
  let proxy: Server;
  beforeAll(async () => {
    proxy = await startPlainProxy('/quorum/', () => stage.server.port);
    env['PUBLIC_URL'] = `http://127.0.0.1:${(proxy.address() as AddressInfo).port}/quorum/`;
  });
  afterAll(() => void proxy.close());
  const stage = new SteppedStage(env);

  test('a class is opened, joined and replayed', async () => {
    const url = env['PUBLIC_URL']?.slice(0, -1) ?? '';
    const response = await fetch(`${url}/api/classrooms`, {
      method: 'POST',
      headers: { 'content-type': 'application/json' },
      body: JSON.stringify({ system: 'etcd', nodes: 3 }),
    });
    const room = (await response.json()) as Room;
    const opened = new BrowserClass(stage.browser, url, room);
    const teacher = await opened.console();
    await fromMenu(teacher, 'Show the class code');
    await teacher
      .getByText(`${url.replace('http://', '')}/j/${room.code}`)
      .first()
      .waitFor();
    const ana = await opened.student('Ana');
    await operate(ana, 'Write', 'green');
    await latestOperation(ana, /OK/);

    // A browser that is not the operator's lists only its own classes.
    await teacher.goto(`${url}/recordings`);
    await teacher.locator(`a[href="/quorum/replay/${room.id}"]`).first().click();
    await teacher.waitForURL(`${url}/replay/${room.id}*`);
    await teacher.getByRole('button', { name: 'Inspect' }).click();
    await teacher.getByText('As seen by').waitFor();
    // This proxy carries no WebSockets, so the pages poll. Only the list of all classes was refused.
    expect(stage.networkErrors.filter((error) => !error.includes('WebSocket connection'))).toEqual([
      expect.stringContaining('403'),
    ]);
  });
});
