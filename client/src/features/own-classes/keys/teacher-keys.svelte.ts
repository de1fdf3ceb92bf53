import { InstructorKey } from '#client/src/net/instructor-key.ts';
import { forgetClassroom, saveRecentClassroom } from '../recent.ts';
import { keyLosses } from './key-losses.svelte.ts';

/** Changes how long this browser keeps a class's key, together with the class's entry in the recent list. */
class TeacherKeys {
  /** Storage is not reactive, so this counts the changes that this tab has made to lifetimes. */
  #changes = $state(0);

  lifetimeOf(code: string): InstructorKey['lifetime'] {
    void this.#changes;
    return new InstructorKey(code).lifetime;
  }

  remember(code: string, secret: string): void {
    new InstructorKey(code).store(secret);
    this.#noteChange(code);
  }

  replace(code: string, secret: string): void {
    new InstructorKey(code).replace(secret);
    this.#noteChange(code);
  }

  markSaved(code: string, secret: string): void {
    new InstructorKey(code).markSaved(secret);
    this.#noteChange(code);
  }

  /** Removes these classes' keys and list entries from every tab. */
  forget(codes: readonly string[]): void {
    for (const code of codes) {
      forgetClassroom(code);
      new InstructorKey(code).forget();
    }
    keyLosses.note();
  }

  /** Saving the class's entry moves it to the storage that has its key. */
  #noteChange(code: string): void {
    saveRecentClassroom({ code });
    this.#changes++;
  }
}

export const teacherKeys = new TeacherKeys();
