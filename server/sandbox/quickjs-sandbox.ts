import variant from '@jitl/quickjs-wasmfile-release-sync';
import { newQuickJSWASMModuleFromVariant, newVariant } from 'quickjs-emscripten-core';
import type { Crash, Process, Reaction, Sandbox, Slip, Streams } from '#shared/challenges/sandbox.ts';
import { nodeNames } from '#shared/challenges/schedule.ts';
import { FixedMemory, OUT_OF_MEMORY } from './fixed-memory.ts';
import { Interpreter } from './interpreter.ts';
import { prepareSource, withProbes, type PreparedSource } from './source/prepare.ts';
import { findTextSlips } from './source/text-slips.ts';

const NODES_MAX = 5;

/** Loads QuickJS for one program. `onInput` is called before each input, as a sign of life. */
export async function createSandbox(source: string, onInput: () => void = () => undefined): Promise<Sandbox> {
  return (await loadQuickJs(onInput))(source);
}

/**
 * Loads QuickJS, and returns a function that makes sandboxes. They share one memory, so only one may run at a time, and
 * none after one has become unusable.
 */
export async function loadQuickJs(onInput: () => void): Promise<(source: string) => Sandbox> {
  const memory = new FixedMemory();
  const quickJs = await newQuickJSWASMModuleFromVariant(newVariant(variant, { wasmMemory: memory.wasm }));
  const interpreters = Array.from({ length: NODES_MAX }, () => new Interpreter(quickJs, memory));
  memory.save();
  return (source) => new QuickJsSandbox(prepareSource(source), memory, interpreters, onInput);
}

/**
 * Every run starts from a snapshot of the memory. That is faster than creating runtimes, and undoes whatever the
 * previous run did to the heap.
 */
class QuickJsSandbox implements Sandbox {
  isUsable = true;
  #source: PreparedSource | Crash;
  readonly #memory: FixedMemory;
  readonly #interpreters: readonly Interpreter[];
  readonly #onInput: () => void;
  #spawned = 0;

  constructor(
    source: PreparedSource | Crash,
    memory: FixedMemory,
    interpreters: readonly Interpreter[],
    onInput: () => void,
  ) {
    this.#source = source;
    this.#memory = memory;
    this.#interpreters = interpreters;
    this.#onInput = onInput;
  }

  reset(): void {
    this.#memory.restore();
    this.#spawned = 0;
  }

  spawn(seed: number, clockOffset: number, streams: Streams): Process {
    const interpreter = this.#interpreters[this.#spawned++];
    if (interpreter === undefined) throw new RangeError(`a sandbox has at most ${NODES_MAX} nodes`);
    const source = this.#source;
    if ('reason' in source) return { take: () => crashed(source) };
    let isStarted = false;
    return {
      take: (now, line) => {
        this.#onInput();
        try {
          if (!isStarted) interpreter.start(source, seed, clockOffset, streams);
          isStarted = true;
          return inUtc(() => interpreter.take(now, line));
        } catch (error) {
          // The exception has unwound WebAssembly frames, and a snapshot does not include the stack pointer.
          this.isUsable = false;
          return crashed({ reason: this.#describeFailure(error), line: null });
        }
      },
    };
  }

  findSlips(play: () => void): Slip[] {
    const source = this.#source;
    if ('reason' in source || !this.#isIntact()) return [];
    try {
      this.#source = withProbes(source);
      play();
      return [...findTextSlips(source), ...this.#collectSlips()];
    } catch {
      // A program that breaks the interpreter only under the probes keeps its verdict.
      this.isUsable = false;
      return [];
    } finally {
      this.#source = source;
    }
  }

  #collectSlips(): Slip[] {
    if (!this.#isIntact()) return [];
    return nodeNames(this.#spawned).flatMap(
      (node, index) => this.#interpreters[index]?.collectSlips().map((slip) => ({ ...slip, node })) ?? [],
    );
  }

  #isIntact(): boolean {
    return this.isUsable && !this.#memory.isExhausted;
  }

  #describeFailure(error: unknown): string {
    if (this.#memory.isExhausted) return OUT_OF_MEMORY;
    return `broke the interpreter, probably by nesting calls or data too deeply (${String(error).slice(0, 100)})`;
  }
}

/** QuickJS has no setting for its time zone: it asks the host's `Date` for the offset. */
function inUtc<T>(action: () => T): T {
  const original = Reflect.get(Date.prototype, 'getTimezoneOffset');
  Date.prototype.getTimezoneOffset = () => 0;
  try {
    return action();
  } finally {
    Date.prototype.getTimezoneOffset = original;
  }
}

function crashed(crash: Crash): Reaction {
  return { wakeAt: null, crash, work: 0 };
}
