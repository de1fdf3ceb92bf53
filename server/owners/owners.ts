import type { Codes } from './codes.ts';

/**
 * Which process serves a class: its *owner*. There is one at a time, and only it writes to the class's recordings, its
 * people and its bookmarks. Classes are named by their id, which is that of their first recording.
 */
export interface Owners {
  /** Makes this process the owner, unless another is. True when it is now, or was before. Throws StoreError. */
  take(id: string): Promise<boolean>;
  /** Lets any process have the class, once everything of it is written. Nothing when it is not this one's. */
  leave(id: string): Promise<void>;
  /** Whether this process surely has the class at this moment. Otherwise it must not show anything of it. */
  holds(id: string): boolean;
}

/** A process that has a class. Each taking of a class has a nonce of its own, which nobody outside can know. */
export type Owner = {
  /** Where other processes reach it: a host and its port. */
  readonly address: string;
  readonly nonce: string;
};

/** `cut-off`: Redis could not be told in time that the class is still here. `replaced`: another process has it. */
export type Loss = 'cut-off' | 'replaced';

/** Told what becomes of the classes that this process has. */
export interface OwnersListener {
  taken(): void;
  lost(why: Loss): void;
  dismissed(): void;
  /** Nothing may be written to the class any more. Told again and again until it is left. */
  mustLeave(id: string): void;
}

/** Owners among several processes, each of which people may reach first. */
export interface SharedOwners extends Owners {
  /** The other process that has a class; null when this one has it, or nobody. Throws StoreError. */
  find(id: string): Promise<Owner | null>;
  /** Whether this process has taken the class under that nonce. */
  isOwn(id: string, nonce: string): boolean;
  /** Ends the ownership of a process that is not there any more, before its time is over. */
  dismiss(id: string, owner: Owner): Promise<void>;
  listen(listener: OwnersListener): void;
  /** How many classes this process has. */
  readonly size: number;
  /** How long ago the last one of them was said to be here, milliseconds; 0 without any. */
  readonly ageMs: number;
}

/** The scripts and styles of every build that is running, so that any server can complete a page that another one served. */
export interface SharedAssets {
  /** Offers this server's files, gzipped and by URL path, for as long as it runs. */
  publish(files: ReadonlyMap<string, Buffer>): Promise<void>;
  find(path: string): Promise<Buffer | null>;
}

/** What processes have in common that serve the same classes. */
export type Sharing = {
  readonly owners: SharedOwners;
  readonly codes: Codes;
  readonly assets: SharedAssets;
  /** Names this process among them, for people who look after it. */
  readonly name: string;
  /** The server listens at this port: from now on it can have classes. Throws when others could not reach it. */
  start(port: number): Promise<void>;
};
