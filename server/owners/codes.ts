import type { RoomCode } from '../../shared/classroom/room-code.ts';

/** `lastUsed`: when it was last written to, calendar milliseconds; infinite where nobody can tell, or it is being used. */
export type Known = { readonly id: string; readonly lastUsed: number };

/** Which class a room code stands for. Rejects with StoreError where that cannot be known now. */
export interface Codes {
  /** Draws a code that stands for nothing yet, and has it stand for a class from this moment on. */
  take(id: string): Promise<RoomCode>;
  find(code: RoomCode): Promise<Known | undefined>;
  /** A class was opened by this code. */
  add(code: RoomCode, id: string): void;
  /** The class is there no more. */
  remove(id: string): void;
  /** Finds the codes of the classes that are there. */
  read(): Promise<void>;
}
