import type { AskedQuestion } from '../../../shared/teaching/asked-question.ts';
import type { Clock } from '../../clock.ts';
import type { Cluster } from '../../clusters/cluster.ts';
import type { ActHistory } from '../state/act-history.ts';
import type { QuestionLog } from '../state/question-log.ts';
import { sinceAsked, type Grader } from './grader.ts';

/** Goals are checked this often at most, in real milliseconds. */
const EVERY_MS = 1000;
/** The pause after a check, as a multiple of its duration, so that a goal does not occupy a thread all the time. */
const REST_FACTOR = 2;

export interface GoalDeps {
  readonly questions: QuestionLog;
  readonly history: ActHistory;
  readonly clusters: () => readonly Cluster[];
  readonly grader: Grader;
  readonly clock: Clock;
}

/** Notices when a cluster has made happen what the class was asked to. */
export class Goals {
  readonly #deps: GoalDeps;
  #isChecking = false;
  #restUntil = -Infinity;

  constructor(deps: GoalDeps) {
    this.#deps = deps;
  }

  /** `now`: real milliseconds. */
  tick(now: number): void {
    if (this.#isChecking || now < this.#restUntil) return;
    const { questions, history, clock } = this.#deps;
    const { asked: all, shown } = questions.current;
    // A lesson's goal stays open while a poll covers it.
    const open = [...all.entries()].filter(([index, { question, is, role }]) => {
      return (
        question.goal !== undefined && is === 'closed' && (index === shown || role?.act === history.number)
      );
    });
    this.#restUntil = now + EVERY_MS;
    if (open.length === 0) return;
    this.#isChecking = true;
    // A recording that cannot be read now, or a file that cannot be written, is tried again at the next check.
    void Promise.allSettled(open.map(([index, asked]) => this.#check(index, asked))).then(() => {
      const end = clock.now();
      this.#restUntil = end + Math.max(EVERY_MS, REST_FACTOR * (end - now));
      this.#isChecking = false;
    });
  }

  async #check(index: number, { question, askedAt, grades }: AskedQuestion): Promise<void> {
    const { questions, grader } = this.#deps;
    const clusters = this.#deps.clusters();
    const open = clusters.filter(({ id }) => grades[id] === undefined);
    const found = await grader.grade(
      question,
      open.map((cluster) => sinceAsked(cluster, askedAt)),
    );
    for (const cluster of open) {
      const grade = found[cluster.id];
      if (grade === undefined || grade.right === null) continue;
      await questions.apply({
        kind: 'reach',
        index,
        cluster: cluster.id,
        grade,
        clusters: clusters.map(({ id }) => id),
      });
    }
  }
}
