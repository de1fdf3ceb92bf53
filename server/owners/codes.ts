import type { RoomCode } from '#shared/classroom/room-code.ts';

/** `lastUsed`: the last write, in wall-clock milliseconds. Infinite if unknown, or if the class is in use. */
export type Known = { readonly id: string; readonly lastUsed: number };

/** Maps room codes to classes. Rejects with StoreError if the store is unavailable. */
export interface Codes {
  /** Draws an unused code and assigns it to a class. */
  take(id: string): Promise<RoomCode>;
  find(code: RoomCode): Promise<Known | undefined>;
  /** Records that a class was opened with this code. */
  add(code: RoomCode, id: string): void;
  /** Forgets a class that no longer exists. */
  remove(id: string): void;
  /** Loads the codes of existing classes. */
  read(): Promise<void>;
  /** Looks for classes that were restored or copied in since then. */
  rescan(): Promise<void>;
}
