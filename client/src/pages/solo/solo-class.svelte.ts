import type { ClassKeys, StartMessage, WorkerRequest } from '#shared/wire/solo.ts';
import type { LessonSource } from '../../features/lesson-picker/links.ts';
import { portTransport, type PostToWorker } from '../../net/port-transport.ts';
import { useLocalTransport } from '../../net/transport.ts';
import { SeatTab } from '../student/state/seat-tab.ts';
import { serverPath } from '../../ui/server-path.ts';
import { ClassStorage, type StorageState } from './storage/class-storage.svelte.ts';

/** Which class a page plays. The same key resumes the same class. */
export type ClassSpec = {
  readonly key: string;
  /** The body of `POST /api/classrooms`, without a lesson's language. */
  readonly opening: { readonly lesson: LessonSource } | { readonly system: string };
  /** One person plays one node of a lesson or of a live round. In a room, they hold several phones. */
  readonly view: 'lesson' | 'live-class' | 'room';
  /** It may be deleted to make room for newer classes. */
  readonly isDisposable: boolean;
};

export type ClassState =
  | { readonly kind: 'starting' }
  | {
      readonly kind: 'running';
      readonly keys: ClassKeys;
      readonly post: PostToWorker;
      readonly lessonVersion: string | null;
    }
  /** Another tab has the class. */
  | { readonly kind: 'elsewhere' }
  | { readonly kind: 'refused'; readonly message: string }
  | { readonly kind: 'failed' };

/** A class that runs in this tab: its worker, its storage, and the agreement with other tabs. */
export class SoloClass {
  state: ClassState = $state.raw({ kind: 'starting' });
  readonly #spec: ClassSpec;
  readonly #languageFor: (lesson: LessonSource) => string;
  readonly #tab: SeatTab;
  /** A message on it means that another tab has started the class. */
  readonly #takeovers: BroadcastChannel;
  #run: { readonly worker: Worker; readonly storage: ClassStorage } | null = $state.raw(null);

  /** `languageFor` is asked at each start. A stored class keeps the language that it began in. */
  constructor(spec: ClassSpec, languageFor: (lesson: LessonSource) => string) {
    const name = `solo:${serverPath('/')}${spec.key}`;
    this.#spec = spec;
    this.#languageFor = languageFor;
    this.#tab = new SeatTab(name);
    this.#takeovers = new BroadcastChannel(name);
    this.#takeovers.onmessage = () => {
      // Unsaved progress exists only here, so it stays on screen.
      if (this.#run !== null && this.storage === 'saved') this.#stop({ kind: 'elsewhere' });
    };
    void this.#start('if-free');
  }

  get storage(): StorageState {
    return this.#run?.storage.state ?? 'saved';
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
    const storage = new ClassStorage(this.#spec, () => this.#stop({ kind: 'elsewhere' }));
    const run = { worker, storage };
    const isCurrent = (): boolean => this.#run === run;
    this.#run = run;
    worker.onerror = () => isCurrent() && this.#stop({ kind: 'failed' });
    if (how !== 'if-free') this.#tab.take();
    else if (!(await this.#tab.takeIfFree())) return this.#stop({ kind: 'elsewhere' });
    const chunks = await storage.open(how === 'start-over');
    if (!isCurrent()) return storage.close();
    if (storage.state !== 'blocked') this.#takeovers.postMessage(null);
    const post = (request: WorkerRequest, port: MessagePort): void => worker.postMessage(request, [port]);
    const { port1, port2 } = new MessageChannel();
    const proceed = (): void => port1.postMessage(null);
    port1.onmessage = ({ data }: MessageEvent<StartMessage>) => {
      if (!isCurrent()) return;
      if (data.kind === 'write') return storage.save(data.change, proceed);
      if (data.kind === 'failed')
        return this.#stop(data.isRefused ? { kind: 'refused', message: data.message } : { kind: 'failed' });
      useLocalTransport(portTransport(post));
      this.state = { kind: 'running', keys: data.keys, post, lessonVersion: data.lessonVersion };
    };
    const { opening: form, view } = this.#spec;
    const opening = 'lesson' in form ? { ...form, language: this.#languageFor(form.lesson) } : form;
    post({ kind: 'start', chunks, opening, isSinglePlayer: view !== 'room' }, port2);
  }

  #stop(state: ClassState): void {
    this.#run?.worker.terminate();
    this.#run?.storage.close();
    this.#run = null;
    this.state = state;
  }
}
