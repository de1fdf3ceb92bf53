import { guestSource } from '#guest-source';
import type { QuickJSContext, QuickJSHandle, QuickJSWASMModule } from 'quickjs-emscripten-core';
import * as v from 'valibot';
import { LIBRARY } from '#shared/challenges/library.ts';
import {
  SLIP_KINDS,
  type Crash,
  type Reaction,
  type Slip,
  type Streams,
} from '#shared/challenges/sandbox.ts';
import { FILE_NAME, HOOKS, ONE_FILE } from './constants.ts';
import { OUT_OF_MEMORY, type FixedMemory } from './fixed-memory.ts';
import type { GuestFile } from './guest-source/guest-file.ts';
import { hashHex } from './hash.ts';
import { explainError } from './source/explain-error.ts';
import { moduleSource } from './source/imports.ts';
import type { PreparedSource } from './source/prepare.ts';

/** About 550 calls. It must run out before the host's own stack, which ends near 850 in a Chromium worker. */
const STACK_BYTES = 96 * 1024;
/** QuickJS polls for an interrupt every 10,000 calls and jumps. This is a count, so the same on every machine. */
const POLLS_PER_INPUT = 200;
const WORK_PER_POLL = 40;
const SOURCE_CHARACTERS_PER_WORK_UNIT = 100;
const JOBS_PER_SLICE = 100;
const SLIP_LENGTH_MAX = 300;

const INSTALLERS: readonly GuestFile[] = ['bytes', 'values', 'events', 'streams', 'files', 'node-api'];
/** The installer of the diagnostics, and the helpers that it takes. */
const DIAGNOSTICS: readonly GuestFile[] = ['diagnostics', 'json-losses', 'probes'];
const GUEST_CONSTANTS = JSON.stringify({ FILE_NAME, HOOKS, ONE_FILE, SLIP_KINDS });

const Findings = v.pipe(
  v.string(),
  v.parseJson(),
  v.array(v.object({ kind: v.picklist(SLIP_KINDS), text: v.string(), stack: v.string() })),
);

const GUEST_FUNCTIONS = [
  'report',
  'exportNames',
  'start',
  'introduce',
  'watch',
  'take',
  'settle',
  'diagnose',
  'findings',
] as const;
type GuestFunction = (typeof GUEST_FUNCTIONS)[number];
type CallResult = ReturnType<QuickJSContext['evalCode']>;

/** The state of the process that an interpreter is running. */
type ProcessState = {
  readonly source: PreparedSource;
  readonly streams: Streams;
  isLoaded: boolean;
  polls: number;
  reason: string | null;
  line: number | null;
};

/** One node's QuickJS runtime. Nodes share nothing, not even a global that somebody forgot to declare. */
export class Interpreter {
  readonly #context: QuickJSContext;
  readonly #memory: FixedMemory;
  readonly #guest: Readonly<Record<GuestFunction, QuickJSHandle>>;
  #process: ProcessState | null = null;

  /** The handles created here are never disposed, so they stay valid when the memory is restored. */
  constructor(quickJs: QuickJSWASMModule, memory: FixedMemory) {
    const runtime = quickJs.newRuntime();
    const context = runtime.newContext();
    this.#context = context;
    this.#memory = memory;
    const guest = context.unwrapResult(
      context.callFunction(
        this.#evaluate(guestSource('runtime')),
        context.undefined,
        this.#createHost(),
        this.#evaluate(`(${GUEST_CONSTANTS})`),
        ...INSTALLERS.map((file) => this.#evaluate(guestSource(file))),
      ),
    );
    this.#guest = Object.fromEntries(
      GUEST_FUNCTIONS.map((name) => [name, context.getProp(guest, name)]),
    ) as Record<GuestFunction, QuickJSHandle>;
    this.#evaluate(`{ ${LIBRARY}; globalThis.node = node; }`);

    const names = context.getString(
      context.unwrapResult(context.callFunction(this.#guest.exportNames, context.undefined)),
    );
    const modules = new Map(JSON.parse(names) as [string, string[]][]);
    runtime.setModuleLoader((name) => moduleSource(name, modules, this.#running.source.program));
    runtime.setMaxStackSize(STACK_BYTES);
    runtime.setInterruptHandler(() => this.#shouldInterrupt());
  }

  /** Begins a new process. The memory must have been restored since the previous one. */
  start(source: PreparedSource, seed: number, clockOffset: number, streams: Streams): void {
    this.#process = { source, streams, isLoaded: false, polls: 0, reason: null, line: null };
    this.#call('start', seed, clockOffset);
    if (!source.hasProbes) return;
    const context = this.#context;
    const parts = DIAGNOSTICS.map((file) => this.#evaluate(guestSource(file)));
    context.unwrapResult(context.callFunction(this.#guest.diagnose, context.undefined, parts));
  }

  /** Ends a process that ran with probes, and returns what they found. */
  collectSlips(): Omit<Slip, 'node'>[] {
    const context = this.#context;
    this.#process = { ...this.#running, polls: 0, reason: null };
    const json = this.#valueOf(context.callFunction(this.#guest.findings, context.undefined));
    const findings = v.safeParse(Findings, json && context.getString(json));
    if (!findings.success) return [];
    return findings.output.map(({ kind, text, stack }) => ({
      kind,
      ...explainError(this.#running.source, text.slice(0, SLIP_LENGTH_MAX), stack),
    }));
  }

  /** Handles one input. The first, which is `init`, loads the program. Throws if the interpreter itself fails. */
  take(now: number, line: string | null): Reaction {
    const process = this.#running;
    const source = process.isLoaded ? null : process.source;
    process.isLoaded = true;
    process.polls = 0;
    if (source !== null) {
      this.#call('introduce', line);
      this.#load(source);
    }
    let due = -1;
    for (let input = line; process.reason === null; input = null) {
      this.#call('take', now, input);
      due = this.#settle();
      // Timers that are due together run one by one, with promise callbacks between them. Lines come first.
      if (line !== null || !(due >= 0 && due <= now)) break;
    }
    if (this.#memory.isExhausted) this.#stopForMemory();
    const crash: Crash | null =
      process.reason === null ? null : { reason: process.reason, line: process.line };
    const loading = Math.ceil((source?.code.length ?? 0) / SOURCE_CHARACTERS_PER_WORK_UNIT);
    // A timer that is already due has a wake-up pending, unless the program has tampered with it.
    const wakeAt = Number.isInteger(due) && due >= 0 ? Math.min(Math.max(due, now + 1), now + 2 ** 31) : null;
    return { wakeAt, crash, work: process.polls * WORK_PER_POLL + loading };
  }

  get #running(): ProcessState {
    if (this.#process === null) throw new Error('the interpreter has not been started');
    return this.#process;
  }

  #evaluate(code: string): QuickJSHandle {
    return this.#context.unwrapResult(this.#context.evalCode(code, 'sandbox', { type: 'global' }));
  }

  #load({ code, type }: PreparedSource): void {
    const result = this.#valueOf(this.#context.evalCode(code, FILE_NAME, { type }));
    if (result !== null)
      this.#valueOf(this.#context.callFunction(this.#guest.watch, this.#context.undefined, result));
    this.#settle();
  }

  /** Runs promise callbacks, and returns when the next timer is due. */
  #settle(): number {
    const { runtime } = this.#context;
    // In slices, because an async function turns an interrupt into a rejection, and callbacks can breed callbacks. One
    // more slice runs after a stop, so that the error reaches the runtime with its line.
    for (let isStopped = false; !isStopped && runtime.hasPendingJob();) {
      isStopped = this.#running.reason !== null;
      const { error } = runtime.executePendingJobs(JOBS_PER_SLICE);
      if (error !== undefined) this.#report(error);
    }
    return this.#call('settle');
  }

  #call(name: GuestFunction, ...args: (number | string | null)[]): number {
    const context = this.#context;
    const handles = args.map((arg) =>
      arg === null ? context.null : typeof arg === 'number' ? context.newNumber(arg) : context.newString(arg),
    );
    const result = this.#valueOf(context.callFunction(this.#guest[name], context.undefined, handles));
    for (const handle of handles) handle.dispose();
    return result?.consume((handle) => context.getNumber(handle)) ?? NaN;
  }

  #valueOf(result: CallResult): QuickJSHandle | null {
    if (result.error === undefined) return result.value;
    this.#report(result.error);
    return null;
  }

  #report(error: QuickJSHandle): void {
    this.#context.callFunction(this.#guest.report, this.#context.undefined, error);
    this.#stop('threw an error that could not be read');
  }

  #shouldInterrupt(): boolean {
    const process = this.#running;
    if (this.#memory.isExhausted) this.#stopForMemory();
    if (++process.polls > POLLS_PER_INPUT)
      this.#stop('did not finish handling one message or timer; look for an endless loop');
    return process.reason !== null;
  }

  #stopForMemory(): void {
    this.#running.reason = OUT_OF_MEMORY;
  }

  /** The first reason stands: later errors are its consequences. */
  #stop(reason: string): void {
    this.#running.reason ??= reason;
  }

  #createHost(): QuickJSHandle {
    const context = this.#context;
    const host = context.newObject();
    const define = (name: string, action: (...texts: string[]) => string | boolean | void): void => {
      const handle = context.newFunction(name, (...args) => {
        const result = action(...args.map((arg) => context.getString(arg)));
        if (typeof result === 'string') return context.newString(result);
        return result === true ? context.true : context.false;
      });
      context.setProp(host, name, handle);
    };
    define('write', (text) => {
      const problem = this.#running.reason ?? this.#running.streams.write(text);
      if (problem !== null) this.#stop(problem);
      return problem === null;
    });
    define('hash', hashHex);
    define('note', (text) => this.#running.streams.note(text));
    define('show', (json) => this.#running.streams.show(json));
    define('crash', (text, stack) => {
      const { reason, line } = explainError(this.#running.source, text, stack);
      this.#stop(reason);
      this.#running.line ??= line;
    });
    return host;
  }
}
