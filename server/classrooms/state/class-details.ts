import type { ClassroomFile } from './classroom-file.ts';
import type { ClassroomState } from './classroom-state.ts';
import { wasJoined } from './departures.ts';

type Details = Pick<ClassroomState, 'name' | 'keepDays'>;

/** What the instructor calls the class, and how long it is to be kept. */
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
