import { cleanup } from '@testing-library/svelte';
import { flushSync } from 'svelte';
import { onTestFinished, vi } from 'vitest';
import { openConnection, type Connection } from '#client/src/net/connection.ts';
import { useLocalTransport } from '#client/src/net/transport.ts';
import { connectConsole } from '#client/src/pages/console/state/connect.svelte.ts';
import { loadClassCases } from '#server/classrooms/teaching/quiz/quizzes.ts';
import { WATCHER_EVENTS } from '#shared/wire/classroom.ts';
import { WIRE_VERSION } from '#shared/wire/event.ts';
import type { ServerEventName, ServerPayload } from '#shared/wire/events.ts';
import { SoloTab } from '../solo/solo-tab.ts';
import { seedRandomBytes, seedServerDraws } from '../support/seeded-server.ts';
import { SlowNetwork } from './slow-network.ts';

export const STEP_MS = 100;

/** A class on the real service and a virtual clock, whose devices each have a connection that a test can slow down. */
export class SlowRoom {
  /** The latest payload of each event on a wall that is never late. */
  readonly wall: { [E in ServerEventName]?: ServerPayload<E> } = {};
  readonly wallConnection: Connection;
  readonly network: SlowNetwork;

  private constructor(tab: SoloTab) {
    this.network = new SlowNetwork(tab);
    useLocalTransport(this.network);
    const hello = { wire: WIRE_VERSION, role: 'screen' } as const;
    this.wallConnection = openConnection(tab.keys.code, WATCHER_EVENTS, () => hello);
    for (const event of ['classroom', 'canvas', 'question', 'slide'] as const)
      this.wallConnection.on(event, (payload) => Object.assign(this.wall, { [event]: payload }));
  }

  /** The class opens with two students, who do nothing. */
  static async open(opening: object): Promise<SlowRoom> {
    // `dynamicImportSettled` does not see the server's imports, so loading would count as time in the class.
    await loadClassCases();
    localStorage.clear();
    sessionStorage.clear();
    seedServerDraws();
    seedRandomBytes();
    vi.useFakeTimers({ toFake: ['setTimeout', 'clearTimeout', 'performance', 'Date'] });
    vi.stubGlobal('requestAnimationFrame', (draw) => setTimeout(() => draw(performance.now()), STEP_MS));
    vi.stubGlobal('cancelAnimationFrame', clearTimeout);
    onTestFinished(() => void vi.unstubAllGlobals().useRealTimers());
    return new SlowRoom(await SoloTab.open(opening, [], { isRehearsal: true }));
  }

  get tab(): SoloTab {
    return this.network.tab;
  }

  async openConsole() {
    const { code, secret } = this.tab.keys;
    const connected = connectConsole(code, () => secret);
    const line = this.network.lines.at(-1);
    onTestFinished(() => (cleanup(), connected.close()));
    await this.pass(500);
    return { connected, classroom: connected.classroom, line };
  }

  /** The server and the pages take turns of `stepMs`. Longer turns are cheaper. */
  async pass(ms: number, stepMs = STEP_MS): Promise<void> {
    for (let passed = 0; passed < ms; passed += stepMs) {
      await this.tab.clock.pass(stepMs);
      await vi.advanceTimersByTimeAsync(stepMs);
      flushSync();
      // Loading a part of a page takes real time, which must not count as time in the class.
      await vi.dynamicImportSettled();
    }
  }

  /** Lets time pass until a request has its answer. */
  async settle<T>(request: Promise<T>): Promise<T> {
    let isSettled = false;
    void request.finally(() => (isSettled = true));
    while (!isSettled) await this.pass(STEP_MS);
    return request;
  }

  /** Starts another server on what this one has stored. Every device reconnects. */
  async restart(): Promise<void> {
    this.network.tab = await SoloTab.open({}, this.tab.chunks, { date: this.tab.clock.wall() });
    for (const line of this.network.lines) line.moveTo(this.tab);
  }
}
