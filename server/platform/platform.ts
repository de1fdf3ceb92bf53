/**
 * What the classroom service needs from its runtime. The `#platform` import in package.json resolves to `node.ts`, and
 * to `browser.ts` in the Web Worker that runs a lesson without a server.
 */
export interface Platform {
  /** Identifies this build. A restart snapshot is used only by the build that wrote it. */
  readonly programId: string;
  /** Null where it cannot be measured. */
  readonly heap: Heap | null;
  createSha256(): Sha256;
  randomBytes(count: number): Uint8Array;
  /** A uniform, unpredictable integer from 0 to `bound - 1`. */
  randomInt(bound: number): number;
  /** Compares two arrays of equal length in constant time. */
  timingSafeEqual(a: Uint8Array, b: Uint8Array): boolean;
  /** Runs the file of a released engine. Throws when there is none. */
  importEngine(number: number): Promise<void>;
  /** Ends the process as a crash would. */
  crash(): void;
}

export interface Sha256 {
  update(text: string): void;
  digest(): Uint8Array;
}

/** The JavaScript heap, in bytes. `used` includes garbage until `collect` is called. */
export interface Heap {
  readonly limit: number;
  used(): number;
  collect(): void;
}
