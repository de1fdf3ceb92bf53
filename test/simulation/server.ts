import type { Config } from '#server/config.ts';
import type { Log } from '#server/monitoring/log.ts';
import { createService, type Service } from '#server/service.ts';
import { lookUp } from '#server/http/look-up.ts';
import type { SocketGauge } from '#server/sockets/gauge.ts';
import { HANDLERS } from '#server/sockets/handlers.ts';
import { socketTransport } from '#server/sockets/sockets.ts';
import { openFileStore } from '#server/stores/file.ts';
import type { FolderLock } from '#server/stores/folder-lock.ts';
import { StoreError } from '#server/stores/store.ts';
import { parseRoomCode } from '#shared/classroom/room-code.ts';
import type { ResumeError } from '#shared/wire/resume-error.ts';
import { startTestThread } from '../support/threads.ts';
import type { SimulatedDisk } from './disk.ts';
import { clockOf, type Life } from './life.ts';
import type { Chance } from './machine.ts';
import type { Network } from './network.ts';

export const FOLDER = '/data';

export type Trouble = { readonly level: string; readonly message: string; readonly facts: object };

export type Server = {
  readonly service: Service;
  /** What a page hears that asks over HTTP why its class is closed; null when that is a matter of a moment. */
  explain(code: string): Promise<Closed | null>;
  /** Ends it as a signal does. */
  stop(): Promise<void>;
};

/** A class that nobody can enter: it has ended, or something is in its way. */
export type Closed = { readonly obstacle: ResumeError['kind'] | null };

const nothing = () => undefined;

/** Starts the real server, but for its pages, in one life of its process. */
export async function startServer(parts: {
  readonly life: Life;
  readonly disk: SimulatedDisk;
  readonly network: Network;
  readonly chance: Chance;
  readonly config: Config;
  readonly onProblem: (trouble: Trouble) => void;
}): Promise<Server> {
  const { life, network, config } = parts;
  const { machine } = life;
  const clock = clockOf(life, parts.chance);
  const tell = (level: string) => (facts: object, message: string) => {
    if (life.isAlive) parts.onProblem({ level, message, facts });
  };
  const log = {
    debug: nothing,
    info: (_: object, message: string) => {
      if (message.includes('no restart snapshot')) machine.saw('reopened without a bookmark');
    },
    warn: tell('warn'),
    error: tell('error'),
    fatal: tell('fatal'),
  };
  // Two servers at one folder are tested with real processes: here there is always one.
  const lock: FolderLock = {
    async verify() {
      if (!parts.disk.troubles.isThere) throw new StoreError('unwritable', 'the folder is not there');
    },
    release: () => Promise.resolve(),
    tookFromSilent: false,
  };
  const store = await openFileStore(FOLDER, parts.disk.for(life), {
    lock: () => Promise.resolve(lock),
    clock,
  });
  const gauge: SocketGauge = {
    connected: nothing,
    disconnected: nothing,
    refusedConnection: (reason) => machine.saw(`refused at the door: ${reason}`),
    asked: nothing,
    refused: (code) => machine.saw(`refused: ${code}`),
    failed: (event) => tell('error')({ event }, 'a handler failed'),
    sent: nothing,
    wrote: nothing,
    closedByServer: (reason) => machine.saw(`sent away: ${reason}`),
    cutOff: () => machine.saw('a slow browser cut off'),
  };
  const sockets = { config, clock, log: log as unknown as Log, gauge, isOwnHost: () => true };
  const service = createService({
    config,
    clock,
    log: sockets.log,
    store,
    startThread: startTestThread,
    sharing: null,
    handlers: HANDLERS,
    transport: socketTransport(network.listenFor(life), sockets),
    joinUrls: (code) => [`http://192.168.1.2:3000/j/${code}`],
    classroomGauge: {
      appended: nothing,
      synced: nothing,
      recorded: nothing,
      disagreed: () => tell('error')({}, "a browser's node state differs from the server's"),
      resumed: (how) => machine.saw(`a seat resumed by ${how}`),
    },
    gauge,
  });
  service.start();
  return {
    service,
    async explain(typed) {
      const code = parseRoomCode(typed);
      const found = code === null ? null : await lookUp(service.registry, code);
      if (found === null || found.classroom?.act.ended === false) return null;
      return { obstacle: found.obstacle?.kind ?? null };
    },
    async stop() {
      await service.drain();
      await service.close();
      await store.close();
    },
  };
}
