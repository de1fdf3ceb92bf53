import { canContinue, loadOwnClasses, type OwnClass } from '#client/src/features/own-classes/own-classes.ts';
import { mayHaveStudents, recentClassrooms } from '#client/src/features/own-classes/recent.ts';

/** The classes of this browser. It shows what the browser remembers at once, so that the page does not jump later. */
export class TeacherClasses {
  all: readonly OwnClass[] = $state.raw(
    recentClassrooms().map((recent) => ({ ...recent, state: 'unknown' })),
  );
  isLoading = $state(true);

  /** The last used class that has students and is still open, or else one that the teacher will be missing. */
  readonly main: OwnClass | null = $derived(this.all.find(canContinue) ?? this.#missing);

  get #missing(): OwnClass | null {
    const last = this.all.find((own) => mayHaveStudents(own) && own.state !== 'locked');
    return last === undefined || last.state === 'found' ? null : last;
  }

  async load(): Promise<void> {
    this.isLoading = true;
    this.all = await loadOwnClasses();
    this.isLoading = false;
  }
}
