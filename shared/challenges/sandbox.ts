/** Runs one program at every node of a cluster. `server/sandbox` implements it with QuickJS. */
export interface Sandbox {
  /** False after a crash that damaged the interpreter itself. */
  readonly isUsable: boolean;
  /** Ends all processes. The next ones inherit nothing from them. */
  reset(): void;
  /** Creates a process, which loads the program with its first input. `clockOffset` is in milliseconds. */
  spawn(seed: number, clockOffset: number, streams: Streams): Process;
  /** Calls `play`, which must play one run, and watches the program for JavaScript slips meanwhile. */
  findSlips(play: () => void): Slip[];
}

export interface Process {
  /** Runs the program until it waits again. `line` is null when its timer is due. `now` is virtual time. */
  take(now: number, line: string | null): Reaction;
}

/** Where a process's output goes. */
export interface Streams {
  /** Standard output. Returns the crash reason if the text breaks a rule, and otherwise null. */
  write(text: string): string | null;
  /** Standard error. Returns false if further notes for this input would be dropped. */
  note(text: string): boolean;
  /** The argument of `node.show`, as JSON. */
  show(json: string): void;
}

export type Reaction = {
  /** When the program's earliest timer is due, in virtual time; null if it has none. */
  readonly wakeAt: number | null;
  readonly crash: Crash | null;
  /** The cost of the computation, in the units of `Run.work`. */
  readonly work: number;
};

export type Crash = {
  /** Completes a sentence that starts with the node's name: `ran out of memory`. */
  readonly reason: string;
  /** The line of the program, from 1, if it is known. */
  readonly line: number | null;
};

/**
 * From the most to the least certain. `message`: JSON lost data of a message. `code`: almost always a mistake. `hint`:
 * also found in correct programs.
 */
export const SLIP_KINDS = ['message', 'code', 'hint'] as const;

/** A JavaScript mistake that did not crash the program. */
export type Slip = Crash & { readonly kind: (typeof SLIP_KINDS)[number]; readonly node: string };
