import variant from '@jitl/quickjs-wasmfile-release-sync';
import { newQuickJSWASMModuleFromVariant, newVariant } from 'quickjs-emscripten-core';
import type { Crash, Process, Reaction, Sandbox, Streams } from '../../shared/challenges/sandbox.ts';
import { FixedMemory, OUT_OF_MEMORY } from './fixed-memory.ts';
import { Interpreter } from './interpreter.ts';
import { prepareSource, type PreparedSource } from './prepare-source.ts';

const NODES_MAX = 5;

/** Loads QuickJS for one program. `onInput` is called before each input, as a sign of life. */
export async function createSandbox(source: string, onInput: () => void = () => undefined): Promise<Sandbox> {
  const memory = new FixedMemory();
  const quickJs = await newQuickJSWASMModuleFromVariant(newVariant(variant, { wasmMemory: memory.wasm }));
  const interpreters = Array.from({ length: NODES_MAX }, () => new Interpreter(quickJs, memory));
  memory.save();
  return new QuickJsSandbox(prepareSource(source), memory, interpreters, onInput);
}

/**
 * Every run starts from a snapshot of the memory. That is faster than creating runtimes, and undoes whatever the
 * previous run did to the heap.
 */
class QuickJsSandbox implements Sandbox {
  isUsable = true;
  readonly #source: PreparedSource | Crash;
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
    let isLoaded = false;
    return {
      take: (now, line) => {
        this.#onInput();
        try {
          if (isLoaded) return interpreter.take(now, line, null);
          isLoaded = true;
          interpreter.start(seed, clockOffset, streams);
          return interpreter.take(now, line, source);
        } catch (error) {
          // The exception has unwound WebAssembly frames, and a snapshot does not include the stack pointer.
          this.isUsable = false;
          return crashed({ reason: this.#describeFailure(error), line: null });
        }
      },
    };
  }

  #describeFailure(error: unknown): string {
    if (this.#memory.isExhausted) return OUT_OF_MEMORY;
    return `broke the interpreter, probably by nesting calls or data too deeply (${String(error).slice(0, 100)})`;
  }
}

function crashed(crash: Crash): Reaction {
  return { wakeAt: null, crash, work: 0 };
}
