import type { ClassroomFile } from './classroom-file.ts';
import type { ClassroomState } from './classroom-state.ts';

type Settings = Pick<
  ClassroomState,
  'namesShown' | 'joinUrl' | 'language' | 'lessonLanguage' | 'skipsMotion' | 'usedOrigin'
>;

/** What the instructor has chosen for the wall. */
export class WallSettings {
  readonly #file: ClassroomFile;

  constructor(file: ClassroomFile) {
    this.#file = file;
  }

  get current(): Settings {
    return this.#file.state;
  }

  set(changes: Partial<Settings>): Promise<void> {
    return this.#file.change((state) => ({ ...state, ...changes }));
  }

  setUsedOrigin(usedOrigin: string): Promise<void> {
    return this.#file.append((state) => (state.usedOrigin === usedOrigin ? state : { ...state, usedOrigin }));
  }
}
