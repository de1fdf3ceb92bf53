import type { Lesson } from '../../../../../shared/teaching/lesson.ts';
import {
  failureOf,
  isNewerDraft,
  newDraftId,
  releaseDraft,
  saveDraft,
  storedJson,
  type StorageFailure,
} from './draft-store.ts';

const UNDO_MAX = 100;

/** A lesson that is being edited: it has the shape of a lesson, and may break any other rule. */
export class Draft {
  /** The forms change this in place, so whatever they do not know stays as it is. */
  lesson: Lesson;
  id: string;
  failure: StorageFailure | null;
  /** What another tab has done to this draft. */
  conflict: 'forked' | 'deleted' | null = $state(null);
  readonly json: string = $derived.by(() => JSON.stringify(this.lesson));

  #history: readonly string[] = $state.raw([]);
  #committed: string;
  /** What this tab last read from or wrote to the browser's storage. */
  #stored: string | null;
  #lastField: unknown = null;

  constructor(id: string, json: string) {
    this.id = $state(id);
    this.lesson = $state(JSON.parse(json) as Lesson);
    this.failure = $state(failureOf(id));
    this.#committed = json;
    this.#stored = storedJson(id);
  }

  get canUndo(): boolean {
    return this.#history.length > 0;
  }

  /** Stores the changes since the last call. Successive changes in one `field` are undone together. */
  commit(field: object | null): void {
    if (this.json === this.#committed) return;
    if (field === null || field !== this.#lastField) this.#pushHistory();
    this.#lastField = field;
    this.#committed = this.json;
    this.#save();
  }

  undo(): void {
    const previous = this.#history.at(-1);
    if (previous === undefined) return;
    this.#history = this.#history.slice(0, -1);
    this.#show(previous);
    this.#save();
  }

  /** Follows a change that another tab has stored. Undo brings back what was here before. */
  refresh(): void {
    const stored = storedJson(this.id);
    // Changes that could not be stored must not be replaced; they become a draft of their own at the next save.
    if (stored === this.#stored || this.failure !== null) return;
    // The same goes for this tab's version if a later release has changed the draft.
    if (stored !== null && isNewerDraft(stored)) return;
    this.#stored = stored;
    this.conflict = stored === null ? 'deleted' : null;
    if (stored === null) return;
    this.#pushHistory();
    this.#show(stored);
  }

  #pushHistory(): void {
    this.#history = [...this.#history.slice(1 - UNDO_MAX), this.#committed];
  }

  #show(json: string): void {
    this.lesson = JSON.parse(json) as Lesson;
    this.#committed = json;
    this.#lastField = null;
  }

  #save(): void {
    const stored = storedJson(this.id);
    if (stored !== null && stored !== this.#stored) {
      releaseDraft(this.id);
      this.id = newDraftId();
      this.conflict = 'forked';
    } else if (this.conflict === 'deleted') this.conflict = null;
    this.failure = saveDraft(this.id, this.#committed);
    this.#stored = storedJson(this.id);
  }
}
