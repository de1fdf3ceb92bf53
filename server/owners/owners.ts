import type { RevokedTokens } from '#server/access/sign-in.ts';
import type { Codes } from './codes.ts';

/**
 * Tracks which process serves a class: its *owner*. A class has one owner at a time, and only the owner writes its
 * recordings, people and restart snapshots. A class's ID is that of its first recording.
 */
export interface Owners {
  /** Acquires a class unless another process owns it. True if this process now owns it. Throws StoreError. */
  take(id: string): Promise<boolean>;
  /** Releases a class, once all its data is written. Does nothing if this process is not the owner. */
  leave(id: string): Promise<void>;
  /** Whether this process certainly owns the class right now. If not, it must not show any of it. */
  holds(id: string): boolean;
}

/** The process that owns a class. Each acquisition gets a new nonce, which outsiders cannot know. */
export type Owner = {
  /** The host and port at which other processes reach it. */
  readonly address: string;
  readonly nonce: string;
};

/** `cut-off`: the lease could not be renewed in time. `replaced`: another process owns the class. */
export type Loss = 'cut-off' | 'replaced';

/** Notified of changes to this process's ownership of classes. */
export interface OwnersListener {
  taken(): void;
  lost(why: Loss): void;
  dismissed(): void;
  /** Nothing more may be written to the class. Called repeatedly until it is released. */
  mustLeave(id: string): void;
}

/** Ownership among several processes, any of which a browser may reach first. */
export interface SharedOwners extends Owners {
  /** The other process that owns a class. Null if this one does, or none. Throws StoreError. */
  find(id: string): Promise<Owner | null>;
  /** Whether this process acquired the class with that nonce. */
  isOwn(id: string, nonce: string): boolean;
  /** Revokes a dead process's ownership before its lease expires. */
  dismiss(id: string, owner: Owner): Promise<void>;
  listen(listener: OwnersListener): void;
  /** How many classes this process owns. */
  readonly size: number;
  /** Milliseconds since the oldest lease was renewed, or 0 if there is none. */
  readonly ageMs: number;
}

/** The scripts and styles of every build that is running, so that any server can complete a page that another one served. */
export interface SharedAssets {
  /** Offers this server's files, gzipped and by URL path, for as long as it runs. */
  publish(files: ReadonlyMap<string, Buffer>): Promise<void>;
  find(path: string): Promise<Buffer | null>;
}

/** What processes that serve the same classes share. */
export type Sharing = {
  readonly owners: SharedOwners;
  readonly codes: Codes;
  readonly assets: SharedAssets;
  readonly revokedTokens: RevokedTokens;
  /** Identifies this process to operators. */
  readonly name: string;
  /** Call once the server listens on `port`; it can then own classes. Throws if other processes cannot reach it. */
  start(port: number): Promise<void>;
};
