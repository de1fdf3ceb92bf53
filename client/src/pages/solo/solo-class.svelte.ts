import type { Chunk, ClassKeys, StartMessage, WorkerRequest } from '../../../../shared/wire/solo.ts';
import { portTransport, type PostToWorker } from '../../net/port-transport.ts';
import { newRequestId } from '../../net/request-id.ts';
import { useLocalTransport } from '../../net/transport.ts';
import { SeatTab } from '../student/seat-tab.ts';
import { serverPath } from '../../ui/server-path.ts';
import { ClassDatabase } from './class-database.ts';
import { Saver } from './saver.ts';

/** Which class a page plays. The same key resumes the same class. */
export type ClassSpec = {
  readonly key: string;
  /** The body of `POST /api/classrooms`. */
  readonly opening: object;
  readonly phonesMin: number;
  /** It may be deleted to make room for newer classes. */
  readonly isDisposable: boolean;
};

export type ClassState =
  | { readonly kind: 'starting' }
  | { readonly kind: 'running'; readonly keys: ClassKeys; readonly post: PostToWorker }
  /** Another tab has the class. */
  | { readonly kind: 'elsewhere' }
  | { readonly kind: 'refused'; readonly message: string }
  | { readonly kind: 'failed' };

/** A class that runs in this tab: its worker, its storage, and the agreement with other tabs. */
export class SoloClass {
  state: ClassState = $state.raw({ kind: 'starting' });
  storage: 'saved' | 'blocked' | 'full' = $state('saved');
  readonly #spec: ClassSpec;
  readonly #tab: SeatTab;
  /** A message on it means that another tab has started the class. */
  readonly #takeovers: BroadcastChannel;
  #run: { readonly worker: Worker; database?: ClassDatabase; saver?: Saver } | null = null;

  constructor(spec: ClassSpec) {
    const name = `solo:${serverPath('/')}${spec.key}`;
    this.#spec = spec;
    this.#tab = new SeatTab(name);
    this.#takeovers = new BroadcastChannel(name);
    this.#takeovers.onmessage = () => {
      // Unsaved progress exists only here, so it stays on screen.
      if (this.#run !== null && this.storage === 'saved') this.#stop({ kind: 'elsewhere' });
    };
    void this.#start('if-free');
  }

  /** Takes the class from another tab, or tries again after a failure. */
  useHere(): void {
    void this.#start('take');
  }

  startOver(): void {
    void this.#start('start-over');
  }

  close(): void {
    this.#stop({ kind: 'starting' });
    this.#tab.stop();
    this.#takeovers.close();
  }

  async #start(how: 'if-free' | 'take' | 'start-over'): Promise<void> {
    this.#stop({ kind: 'starting' });
    // Its script loads while the database is read.
    const worker = new Worker(new URL('../../../../server/solo/worker.ts', import.meta.url), {
      type: 'module',
    });
    const run: { readonly worker: Worker; database?: ClassDatabase; saver?: Saver } = { worker };
    const isCurrent = (): boolean => this.#run === run;
    this.#run = run;
    worker.onerror = () => isCurrent() && this.#stop({ kind: 'failed' });
    if (how !== 'if-free') this.#tab.take();
    else if (!(await this.#tab.takeIfFree())) return this.#stop({ kind: 'elsewhere' });
    const stored = await this.#load(how === 'start-over');
    if (!isCurrent()) return stored?.database.close();
    this.storage = stored === null ? 'blocked' : 'saved';
    if (stored !== null) {
      this.#takeovers.postMessage(null);
      run.database = stored.database;
      run.saver = new Saver(stored.database, (state) => {
        if (state === 'superseded') this.#stop({ kind: 'elsewhere' });
        else this.storage = state;
      });
    }
    const post = (request: WorkerRequest, port: MessagePort): void => worker.postMessage(request, [port]);
    const { port1, port2 } = new MessageChannel();
    const proceed = (): void => port1.postMessage(null);
    port1.onmessage = ({ data }: MessageEvent<StartMessage>) => {
      if (!isCurrent()) return;
      if (data.kind === 'write')
        return run.saver === undefined ? proceed() : run.saver.save(data.change, proceed);
      if (data.kind === 'failed')
        return this.#stop(data.isRefused ? { kind: 'refused', message: data.message } : { kind: 'failed' });
      useLocalTransport(portTransport(post));
      this.state = { kind: 'running', keys: data.keys, post };
    };
    const { opening, phonesMin } = this.#spec;
    post({ kind: 'start', chunks: stored?.chunks ?? [], opening, phonesMin }, port2);
  }

  /** Null where the browser blocks storage. */
  async #load(isRestart: boolean): Promise<{ database: ClassDatabase; chunks: Chunk[] } | null> {
    try {
      const database = await ClassDatabase.open(this.#spec.key, newRequestId(), this.#spec.isDisposable);
      if (isRestart) await database.clear();
      return { database, chunks: await database.claim() };
    } catch {
      return null;
    }
  }

  #stop(state: ClassState): void {
    this.#run?.worker.terminate();
    this.#run?.saver?.stop();
    this.#run?.database?.close();
    this.#run = null;
    this.state = state;
  }
}
