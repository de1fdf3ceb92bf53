import { setTimeout as sleep } from 'node:timers/promises';
import type { Browser } from 'playwright-core';
import type { SetupId } from '#shared/boards/boards.ts';
import { OPENING_NODES } from '#shared/round/ready-form.ts';
import { CANVAS_SETUPS, type CanvasSetup } from '#shared/boards/canvas/setups.ts';
import type { CanvasCue, CanvasView } from '#shared/wire/canvas.ts';
import type { ServerPayload } from '#shared/wire/events.ts';
import { launchBrowser } from '../../support/chromium.ts';
import { monotonicMs } from '../measure.ts';
import type { Groups, Stroke } from '../support/crowd-process.ts';
import type { Crowd } from '../support/crowd.ts';
import { markPhase, profilePage } from '../support/profile.ts';
import { command, cue, type Instructor, type Server } from '../support/server.ts';
import { Phone, type PhoneFigures } from './phone.ts';
import { Screen } from './screen.ts';

/** Long enough for an election. */
const SETTLE_MS = 3000;
/** The least time over which the heal's pace and the reveal's load are measured. */
const PHASE_MS = 3000;
const CHOOSE_MS = 8000;
const TIMEOUT_MS = 60_000;

/** `students` includes the `phones`, which are real pages. */
export type ClassOptions = {
  readonly students: number;
  readonly phones: number;
  readonly paintMs: number;
  readonly screen: 'wall' | 'console';
};

/** `pace`: virtual seconds per real second. `longestGapMs`: between two reports of the server's clock. */
type ServerLoad = {
  readonly pace: number;
  readonly cpuShare: number;
  readonly waitShare: number;
  readonly longestGapMs: number;
};

export type RoundFigures = {
  readonly name: string;
  readonly nodes: number;
  readonly seatedMs: number;
  readonly groups: Groups;
  readonly strokes: readonly Stroke[];
  readonly drawingDelays: readonly number[];
  readonly painting: ServerLoad;
  readonly heal: ServerLoad;
  readonly reveal: ServerLoad;
  /** From the cut to the end of the reveal. */
  readonly whole: ServerLoad;
  readonly framesPerSecond: number;
  readonly screenShare: number;
  /** For each student. */
  readonly bytesPerSecond: readonly number[];
  readonly memoryKb: number;
  readonly catchUpMs: number;
  readonly phones: readonly PhoneFigures[];
};

/** The steps of a round that depend on its board. On any board, a student's request is called a stroke here. */
export type RoundScript = {
  /** Null continues in the cluster that is running. */
  readonly setup: SetupId | null;
  readonly name: string;
  prepare(): Promise<void>;
  /** Without it, A is cut from B. */
  cut?(): Promise<void>;
  /** Waits until the wall shows the partition. */
  opened(): Promise<void>;
  act(): Promise<Stroke[]>;
  caughtUp(): Promise<void>;
  drawingDelays(strokes: readonly Stroke[]): Promise<number[]>;
  reveal(): Promise<void>;
};

type Parts = {
  readonly code: string;
  readonly server: Server;
  readonly crowd: Crowd;
  readonly options: ClassOptions;
  readonly browser: Browser;
  readonly screen: Screen;
  readonly phones: readonly Phone[];
  readonly teacher: Teacher;
  /** The server's memory before anybody joined. */
  readonly emptyKb: number;
  readonly joinMs: number;
  readonly stopProfiles: readonly (() => Promise<void>)[];
};

/** Leads a class as its teacher would. Most students are sockets that do not run their nodes. */
export class LiveClass {
  readonly #parts: Parts;

  private constructor(parts: Parts) {
    this.#parts = parts;
  }

  static async open(server: Server, crowd: Crowd, options: ClassOptions): Promise<LiveClass> {
    const [{ system, workload }] = CANVAS_SETUPS;
    const room = await server.openClass({
      system,
      workload,
      nodes: OPENING_NODES,
      overflow: 'share',
      seed: 1,
    });
    const teacher = new Teacher();
    await server.openConsole(room, (instructor) => teacher.use(instructor));
    const browser = await launchBrowser();
    try {
      const page = await browser.newPage({ viewport: { width: 1280, height: 720 } });
      page.context().setDefaultTimeout(TIMEOUT_MS);
      const path =
        options.screen === 'wall' ? `/screen/${room.code}` : `/console/${room.code}#${room.secret}`;
      const screen = await Screen.open(page, server.url + path);
      const emptyKb = server.memoryKb();
      const phones: Phone[] = [];
      while (phones.length < options.phones)
        phones.push(
          await Phone.join(browser, `${server.url}/j/${room.code}`, `Student ${phones.length + 1}`),
        );
      const stopProfiles = await Promise.all([screen, ...phones].map((one, i) => profilePage(one.page, i)));
      markPhase('join');
      const joinMs = await crowd.do('join', server.url, room.code, options.students - options.phones);
      const parts = { server, crowd, options, browser, screen, phones, teacher, emptyKb, joinMs };
      return new LiveClass({ ...parts, code: room.code, stopProfiles });
    } catch (error) {
      await browser.close();
      throw error;
    }
  }

  get code(): string {
    return this.#parts.code;
  }

  /** For the script of another board. */
  get controls(): Pick<Parts, 'crowd' | 'options' | 'screen' | 'teacher'> {
    return this.#parts;
  }

  get joinMs(): number {
    return this.#parts.joinMs;
  }

  /** How much the server's resident memory has grown since the class was empty. */
  memoryKb(field: 'VmRSS' | 'VmHWM'): number {
    return this.#parts.server.memoryKb(field) - this.#parts.emptyKb;
  }

  playRound(setup: CanvasSetup): Promise<RoundFigures> {
    const { crowd, options, screen, teacher } = this.#parts;
    return this.play({
      setup: setup.id,
      name: setup.system,
      prepare: () => this.#predict(),
      opened: () => screen.shows('The network is cut. Paint'),
      act: () => crowd.do('paint', options.paintMs),
      caughtUp: () => screen.shows('One picture again.'),
      async drawingDelays(strokes) {
        const drawnAt = await screen.drawnAt();
        // A is etcd's minority, whose strokes fail.
        return strokes
          .filter(({ group }) => setup.system !== 'etcd' || group !== 'A')
          .map(({ group, cell, sentAt }) => (drawnAt[`${group}${cell}`] ?? Infinity) - sentAt);
      },
      async reveal() {
        await teacher.move('reveal');
        await sleep(PHASE_MS);
        if (setup.id === 'merge') await mergeCells(crowd, teacher);
      },
    });
  }

  /** Gives everybody a node in a new cluster, and measures one round on any board. */
  async play(script: RoundScript): Promise<RoundFigures> {
    const { crowd, options, screen, phones, teacher } = this.#parts;
    const { name, setup } = script;
    markPhase(`${name} start`);
    const seated =
      setup === null
        ? [0]
        : await crowd.delays('seat', options.students - options.phones, () =>
            cue(teacher.socket, { kind: 'ready-setup', setup }),
          );
    await script.prepare();

    markPhase(`${name} cut`);
    const roundLoad = this.#startMeasuring();
    await (script.cut?.() ??
      command(teacher.socket, { kind: 'cut', from: { group: 'A' }, to: { group: 'B' }, oneWay: false }));
    await script.opened();
    await sleep(SETTLE_MS);

    markPhase(`${name} paint`);
    const screenLoad = await screen.startMeasuring();
    await crowd.do('bytesPerSecond');
    const paintingLoad = this.#startMeasuring();
    const tapping = Promise.all(phones.map((phone) => phone.paint(options.paintMs)));
    const strokes = await script.act();
    const whilePainting = {
      painting: paintingLoad(),
      memoryKb: this.memoryKb('VmRSS'),
      bytesPerSecond: await crowd.do('bytesPerSecond'),
      ...(await screenLoad()),
      phones: await tapping,
      groups: await crowd.do('groups'),
    };

    markPhase(`${name} heal`);
    const [healedAt, healLoad] = [monotonicMs(), this.#startMeasuring()];
    await command(teacher.socket, { kind: 'heal', between: null });
    await script.caughtUp();
    const catchUpMs = monotonicMs() - healedAt;
    await sleep(Math.max(0, PHASE_MS - catchUpMs));
    const heal = healLoad();
    const drawingDelays = await script.drawingDelays(strokes);

    markPhase(`${name} reveal`);
    const revealLoad = this.#startMeasuring();
    await script.reveal();
    const start = { name, nodes: teacher.nodes, seatedMs: Math.max(...seated) };
    return {
      ...start,
      strokes,
      drawingDelays,
      ...whilePainting,
      heal,
      catchUpMs,
      reveal: revealLoad(),
      whole: roundLoad(),
    };
  }

  /** Milliseconds until the wall and the phones show the comparison. */
  async compare(): Promise<number> {
    const { screen, phones, teacher } = this.#parts;
    markPhase('compare');
    const began = monotonicMs();
    await teacher.move('compare');
    await Promise.all([screen.shows('CAP: '), ...phones.map((phone) => phone.shows('three systems'))]);
    return monotonicMs() - began;
  }

  /** Asks one of the questions that follow the comparison, and gives the phones time to show it. */
  async openClosingVote(): Promise<void> {
    await this.#parts.teacher.move('vote-seats');
    await sleep(SETTLE_MS);
  }

  /** Ends the class, and gives the wall time to show it. */
  async end(): Promise<void> {
    await command(this.#parts.teacher.socket, { kind: 'end' });
    await sleep(PHASE_MS);
  }

  async close(): Promise<void> {
    markPhase('end');
    for (const stop of this.#parts.stopProfiles) await stop();
    await this.#parts.browser.close();
  }

  async #predict(): Promise<void> {
    const { crowd, teacher } = this.#parts;
    if (teacher.canvas.phase !== 'predict') await teacher.move('predict');
    await until('the prediction', () => teacher.canvas.isPredictionShown);
    await sleep(SETTLE_MS);
    await crowd.do('vote');
  }

  /** Returns a function that gives the server's load since this call. */
  #startMeasuring(): () => ServerLoad {
    const { server, teacher } = this.#parts;
    const began = {
      at: monotonicMs(),
      cpuMs: server.cpuMs,
      waitMs: server.waitMs,
      tick: teacher.ticks.length - 1,
    };
    return () => {
      const ticks = teacher.ticks.slice(began.tick);
      const [first = { at: NaN, now: NaN }, last = first] = [ticks[0], ticks.at(-1)];
      return {
        pace: (last.now - first.now) / (last.at - first.at),
        cpuShare: (server.cpuMs - began.cpuMs) / (monotonicMs() - began.at),
        waitShare: (server.waitMs - began.waitMs) / (monotonicMs() - began.at),
        longestGapMs: Math.max(...ticks.map(({ at }, i) => (ticks[i + 1]?.at ?? monotonicMs()) - at)),
      };
    };
  }
}

/** In pairs, and then by the rule. */
async function mergeCells(crowd: Crowd, teacher: Teacher): Promise<void> {
  markPhase('merge');
  await teacher.move('merge');
  await crowd.do('chooseVersions', CHOOSE_MS);
  markPhase('rule');
  await teacher.move('auto-merge');
  await until('the merge', () => teacher.canvas.cellMerge?.boards[0]?.cellsLeft === 0);
}

/** The teacher's console, as a socket. */
export class Teacher {
  /** Each report of the server's virtual time `now`, and the real time `at` which it arrived. */
  readonly ticks: { readonly at: number; readonly now: number }[] = [];
  /** The size of the current cluster. */
  nodes = 0;
  /** Null on the canvas. */
  round: ServerPayload<'round'> | null = null;
  #socket: Instructor | null = null;
  #canvas: CanvasView | null = null;

  get socket(): Instructor {
    if (this.#socket === null) throw new Error('the console is not connected');
    return this.#socket;
  }

  get canvas(): CanvasView {
    if (this.#canvas === null) throw new Error('the console shows no canvas');
    return this.#canvas;
  }

  use(socket: Instructor): void {
    this.#socket = socket;
    socket.on('recording', ({ header }) => (this.nodes = header.nodes.length));
    socket.on('clock', ({ now }) => this.ticks.push({ at: monotonicMs(), now }));
    socket.on('round', (round) => (this.round = round));
    socket.on('canvas', ({ canvas }) => (this.#canvas = canvas));
  }

  move(move: CanvasCue['move']): Promise<void> {
    return cue(this.socket, { kind: 'canvas', move, picture: this.canvas.picture.number });
  }
}

export async function until(what: string, isDone: () => boolean): Promise<void> {
  for (const deadline = monotonicMs() + TIMEOUT_MS; !isDone(); await sleep(50))
    if (monotonicMs() > deadline) throw new Error(`timed out waiting for ${what}`);
}
