import type { PersonId } from '../../clusters/seats/audience.ts';
import type { Asked } from './asked.ts';
import type { PeopleFile } from './classroom-file.ts';

/** The questions of one classroom and their answers. Whatever changes them throws StoreError where it cannot be written. */
export class Ballots {
  readonly #file: PeopleFile;

  constructor(file: PeopleFile) {
    this.#file = file;
  }

  get all(): readonly Asked[] {
    return this.#file.list.asked;
  }

  /** The question that the class is at; null when there is none. */
  get current(): Asked | null {
    const last = this.all.at(-1);
    return last === undefined || last.is === 'away' ? null : last;
  }

  add(asked: Asked): Promise<void> {
    return this.#file.change((list) => {
      const before = list.asked.map((one): Asked => ({ ...one, is: 'away' }));
      return { ...list, asked: [...before, asked] };
    });
  }

  /** Changes the question that the class is at. */
  change(change: (asked: Asked) => Asked): Promise<void> {
    return this.#file.change((list) => {
      const last = list.asked.at(-1);
      return last === undefined ? list : { ...list, asked: [...list.asked.slice(0, -1), change(last)] };
    });
  }

  /** The cluster whose run decides whether somebody was right; null where that is not known any more. */
  clusterOf(person: PersonId, { grades }: Asked): string | null {
    const places = this.#file.list.students.get(person)?.places ?? [];
    const graded = Object.keys(grades);
    // Whoever has left has no place, and needs none where there was but one cluster.
    return (
      places.find(({ cluster }) => cluster in grades)?.cluster ??
      (graded.length === 1 ? graded[0] : null) ??
      null
    );
  }

  /** Takes somebody's answer. The last one counts. */
  vote(person: PersonId, choice: number): Promise<void> {
    return this.change((asked) => {
      const votes = [...asked.votes];
      const vote = votes.pop() ?? {};
      return asked.is === 'open' ? { ...asked, votes: [...votes, { ...vote, [person]: choice }] } : asked;
    });
  }
}
