import type { ClassroomFile } from './classroom-file.ts';
import type { Details } from './classroom-state.ts';
import { wasJoined } from './departures.ts';

/** What the instructor calls the class, how long it is to be kept, and whether it asks for student IDs. */
export class ClassDetails {
  readonly #file: ClassroomFile;

  constructor(file: ClassroomFile) {
    this.#file = file;
  }

  get current(): Details {
    return this.#file.state;
  }

  get wasJoined(): boolean {
    return wasJoined(this.#file.state);
  }

  set(changes: Details): Promise<void> {
    return this.#file.change((state) => ({ ...state, ...changes }));
  }
}
