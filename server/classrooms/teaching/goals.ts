import type { Clock } from '../../clock.ts';
import type { Asked } from '../state/asked.ts';
import type { Grader } from './grader.ts';
import type { Part } from '../acts/seated-cluster.ts';
import type { People } from '../state/people.ts';

/** A goal is looked for this often at most, real milliseconds, and never for more than a twentieth of the time. */
const EVERY_MS = 1000;
const REST = 20;

export interface GoalParts {
  readonly people: People;
  /** The clusters that are played now. */
  readonly present: () => readonly Part[];
  readonly grader: Grader;
  readonly clock: Clock;
  /** Told when a cluster has reached the goal. */
  readonly onReach: () => void;
}

/** Sees when the class has made happen what it was asked to, in each of its clusters. */
export class Goals {
  readonly #parts: GoalParts;
  #isLooking = false;
  #restUntil = -Infinity;

  constructor(parts: GoalParts) {
    this.#parts = parts;
  }

  /** To be called often. `now`: real milliseconds. */
  tick(now: number): void {
    const asked = this.#parts.people.ballots.current;
    if (asked?.question.goal === undefined || asked.is !== 'closed') return;
    if (this.#isLooking || now < this.#restUntil) return;
    this.#isLooking = true;
    // A recording that cannot be read now, or a list that cannot be written, is tried again.
    void this.#look(asked)
      .catch(() => undefined)
      .finally(() => {
        const end = this.#parts.clock.now();
        this.#restUntil = end + Math.max(EVERY_MS, REST * (end - now));
        this.#isLooking = false;
      });
  }

  async #look({ question, ref, closedAt, grades }: Asked): Promise<void> {
    const { people, present, grader, onReach } = this.#parts;
    const clusters = present().map(({ cluster }) => cluster);
    for (const cluster of clusters) {
      if (grades[cluster.id] !== undefined) continue;
      const grade = await grader.grade(cluster, question, closedAt?.[cluster.id] ?? 0);
      if (grade.right === null) continue;
      await people.ballots.change((one) => {
        if (one.ref !== ref || one.is !== 'closed') return one;
        const reached = { ...one.grades, [cluster.id]: grade };
        const isAll = clusters.every(({ id }) => id in reached);
        return { ...one, grades: reached, is: isAll ? 'graded' : one.is };
      });
      onReach();
    }
  }
}
