/** The steps of a first lesson, in order. */
export const STEPS = ['wall', 'students', 'groups', 'cut', 'heal', 'act', 'replay'] as const;
type Step = (typeof STEPS)[number];

/** The class's state, from which completed steps are detected. */
type Progress = {
  /** Nodes with a student's browser. */
  readonly students: number;
  /** Non-empty groups. */
  readonly groups: number;
  readonly hasCut: boolean;
  /** The number of the act, from 1. */
  readonly act: number;
};

type StoredChecklist = { readonly done: readonly Step[]; readonly hidden: boolean };

/**
 * The checklist for a first lesson. Steps are ticked automatically as the class does them. Ticks and the hidden state
 * survive a reload.
 */
export class Checklist {
  readonly #persist: (text: string) => void;
  #done: readonly Step[] = $state.raw([]);
  #hidden: boolean = $state(false);

  /** `stored`: the text last passed to `persist` in this browser, or null. */
  constructor(stored: string | null, persist: (text: string) => void) {
    this.#persist = persist;
    const { done, hidden } = parseChecklist(stored);
    this.#done = done;
    this.#hidden = hidden;
  }

  get hidden(): boolean {
    return this.#hidden;
  }

  set hidden(hidden: boolean) {
    this.#hidden = hidden;
    this.#save();
  }

  isDone(step: Step): boolean {
    return this.#done.includes(step);
  }

  /** The first incomplete step, if any. */
  get next(): Step | null {
    return STEPS.find((step) => !this.isDone(step)) ?? null;
  }

  tick(step: Step): void {
    if (this.isDone(step)) return;
    this.#done = [...this.#done, step];
    this.#save();
  }

  watch({ students, groups, hasCut, act }: Progress): void {
    if (students > 0) this.tick('students');
    if (groups > 1) this.tick('groups');
    if (hasCut) this.tick('cut');
    else if (this.isDone('cut')) this.tick('heal');
    if (act > 1) this.tick('act');
  }

  #save(): void {
    this.#persist(JSON.stringify({ done: this.#done, hidden: this.#hidden } satisfies StoredChecklist));
  }
}

/** Invalid data counts as an empty checklist. */
function parseChecklist(stored: string | null): StoredChecklist {
  try {
    const value: unknown = JSON.parse(stored ?? '{}');
    if (typeof value !== 'object' || value === null) return { done: [], hidden: false };
    const done = 'done' in value && Array.isArray(value.done) ? value.done : [];
    return {
      done: STEPS.filter((step) => done.includes(step)),
      hidden: 'hidden' in value && value.hidden === true,
    };
  } catch {
    return { done: [], hidden: false };
  }
}
