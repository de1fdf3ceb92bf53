/** Available in browsers and Node, but missing from TypeScript's ECMAScript library types. */
declare const WebAssembly: {
  readonly Memory: new (pages: { initial: number; maximum: number }) => {
    readonly buffer: ArrayBuffer;
    grow(pages: number): number;
  };
};

const MEMORY_MIB = 32;
const PAGES = MEMORY_MIB * 16;

export const OUT_OF_MEMORY = `ran out of memory: all nodes share ${MEMORY_MIB} MiB`;

/** The interpreter's memory. It cannot grow, because QuickJS's own memory limit does not work in this build. */
export class FixedMemory {
  readonly wasm = new WebAssembly.Memory({ initial: PAGES, maximum: PAGES });
  /** Whether an allocation has failed since the last `restore`. A program may have caught the error. */
  isExhausted = false;
  #snapshot = new Int32Array();

  constructor() {
    this.wasm.grow = () => {
      this.isExhausted = true;
      throw new RangeError('out of memory');
    };
  }

  /** The allocator's header of the free space follows all allocations, so the trailing zeros need no saving. */
  save(): void {
    const words = new Int32Array(this.wasm.buffer);
    let end = words.length;
    while (end > 0 && words[end - 1] === 0) end--;
    this.#snapshot = words.slice(0, end);
  }

  restore(): void {
    new Int32Array(this.wasm.buffer).set(this.#snapshot);
    this.isExhausted = false;
  }
}
