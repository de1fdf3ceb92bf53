import { impossible } from '../../../shared/base/assert.ts';
import type { Lesson } from '../../../shared/teaching/lesson.ts';
import type { ActResult } from '../../../shared/wire/act-result.ts';
import type { PersonId } from '../../clusters/seats/audience.ts';
import type { Asked } from './asked.ts';
import type { PeopleFile } from './classroom-file.ts';
import type { Act, Place, Student } from './file-format.ts';

/** The acts of one classroom. Whatever changes them throws StoreError where it cannot be written. */
export class Played {
  readonly #file: PeopleFile;

  constructor(file: PeopleFile) {
    this.#file = file;
  }

  /** Every act in order; the last one goes on. */
  get acts(): readonly Act[] {
    return this.#file.list.acts;
  }

  /** The act that goes on. */
  get act(): Act {
    return this.acts.at(-1) ?? impossible('a classroom plays something');
  }

  /** How the acts went that are over. */
  get results(): (readonly ActResult[])[] {
    return this.acts.flatMap(({ results }) => (results === null ? [] : [results]));
  }

  /**
   * Begins the next act, with a lesson or with none: from this moment on everybody sits where `places` has them, and
   * whoever is not there has left. What was asked in the act before is put away, but for what still has no answer.
   */
  begin(
    act: Omit<Act, 'results'>,
    places: ReadonlyMap<PersonId, Place>,
    lesson: Lesson | null,
  ): Promise<void> {
    return this.#file.change((list) => {
      const students = [...list.students].flatMap(([person, student]): [PersonId, Student][] => {
        const place = places.get(person);
        return place === undefined ? [] : [[person, { ...student, places: [...student.places, place] }]];
      });
      const asked = list.asked.map((one): Asked => {
        const isWaiting = lesson === null && (one.is === 'open' || one.is === 'closed');
        return isWaiting ? one : { ...one, is: 'away' };
      });
      return {
        ...list,
        acts: [...list.acts, { ...act, results: null }],
        asked,
        lesson: lesson === null ? null : { lesson, point: -1 },
        students: new Map(students),
      };
    });
  }

  /** Changes the act that goes on. */
  change(change: (act: Act) => Partial<Act>): Promise<void> {
    return this.#file.change((list) => {
      const acts = list.acts.map((act, i) => (i === list.acts.length - 1 ? { ...act, ...change(act) } : act));
      return { ...list, acts };
    });
  }

  /** Writes down how an act went. `number`: from 1. */
  conclude(number: number, results: readonly ActResult[]): Promise<void> {
    return this.#file.change((list) => ({
      ...list,
      acts: list.acts.map((act, i) => (i === number - 1 ? { ...act, results } : act)),
    }));
  }
}
