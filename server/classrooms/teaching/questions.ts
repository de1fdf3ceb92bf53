import { isAnswer, isRight } from '../../../shared/teaching/answers.ts';
import type { Lesson } from '../../../shared/teaching/lesson.ts';
import { isGradable, type Question } from '../../../shared/teaching/question.ts';
import type { ServerPayload } from '../../../shared/wire/events.ts';
import { refusal, type Answer } from '../../clusters/recording/answer.ts';
import type { PersonId } from '../../clusters/seats/audience.ts';
import type { Asked, ClusterGrade } from '../state/asked.ts';
import type { Grader } from './grader.ts';
import type { Part } from '../acts/seated-cluster.ts';
import type { People } from '../state/people.ts';
import { countsOf, findingsOf, tellQuestion } from './telling.ts';

const QUESTIONS_MAX = 100;

/** The question that a class is asked: open, closed, revealed, and at last graded by what the clusters have done. */
export class Questions {
  readonly #people: People;
  readonly #present: () => readonly Part[];
  readonly #grader: Grader;

  /** `present`: the clusters that are played now. */
  constructor(people: People, present: () => readonly Part[], grader: Grader) {
    this.#people = people;
    this.#present = present;
    this.#grader = grader;
  }

  async ask(question: Question, ref: string): Promise<Answer<object>> {
    const { ballots } = this.#people;
    if (ballots.all.some((asked) => asked.ref === ref)) return { ok: true };
    if (ballots.all.length >= QUESTIONS_MAX)
      return refusal('refused', `a classroom has at most ${QUESTIONS_MAX} questions: open a new one`);
    // Nobody answers a goal: from now on the class tries to reach it.
    const isGoal = question.goal !== undefined;
    const closedAt = isGoal ? this.#now() : null;
    await ballots.add({ question, ref, is: isGoal ? 'closed' : 'open', votes: [{}], closedAt, grades: {} });
    return { ok: true };
  }

  async answer(person: PersonId, number: number, choice: number): Promise<Answer<object>> {
    const { ballots } = this.#people;
    const asked = ballots.current;
    if (asked === null || ballots.all.length !== number)
      return refusal('refused', 'question: it is not asked any more');
    if (asked.is !== 'open') return refusal('refused', 'question: no more answers are taken');
    if (!isAnswer(asked.question, choice)) return refusal('refused', 'choice: there is no such choice');
    await ballots.vote(person, choice);
    return { ok: true };
  }

  /** A second vote, after talking to neighbours. */
  async again(): Promise<Answer<object>> {
    const asked = this.#people.ballots.current;
    if (asked?.question.goal !== undefined) return refusal('refused', 'nobody votes on a goal');
    if (asked?.is !== 'closed') return refusal('refused', 'close the question first');
    if (asked.votes.length > 1) return refusal('refused', 'there was a second vote already');
    await this.#people.ballots.change((one) => ({
      ...one,
      is: 'open',
      votes: [...one.votes, {}],
      closedAt: null,
    }));
    return { ok: true };
  }

  /** Takes no more answers: whoever has seen a fault predicts nothing any more. */
  async close(): Promise<Answer<object>> {
    if (this.#people.ballots.current?.is !== 'open') return { ok: true };
    const closedAt = this.#now();
    await this.#people.ballots.change((one) =>
      one.is === 'open' ? { ...one, is: 'closed', closedAt } : one,
    );
    return { ok: true };
  }

  async reveal(): Promise<Answer<object>> {
    await this.close();
    await this.#people.ballots.change((one) =>
      one.is === 'closed' && one.question.goal === undefined ? { ...one, is: 'revealed' } : one,
    );
    return { ok: true };
  }

  /** Finds out in each cluster what is right. Asked again, it looks at all that has happened since. */
  async grade(lesson: Lesson | null = this.#people.lesson?.lesson ?? null): Promise<Answer<object>> {
    await this.reveal();
    const asked = this.#people.ballots.current;
    if (asked === null) return refusal('refused', 'no question is asked');
    if (!isGradable(asked.question)) return refusal('refused', 'question: nothing in it says what is right');
    const beside = lesson === null ? {} : await this.#grader.besides(lesson);
    const grades: Record<string, ClusterGrade> = {};
    for (const { cluster } of this.#present()) {
      const since = asked.closedAt?.[cluster.id] ?? 0;
      grades[cluster.id] = await this.#grader.grade(cluster, asked.question, since, beside);
    }
    await this.#people.ballots.change((one) =>
      one.ref === asked.ref ? { ...one, is: 'graded', grades } : one,
    );
    return { ok: true };
  }

  async dismiss(): Promise<Answer<object>> {
    await this.#people.ballots.change((one) => ({ ...one, is: 'away' }));
    return { ok: true };
  }

  /** What a student is told: nothing in it depends on others before the reveal. */
  newsOf(person: PersonId): ServerPayload<'question'> {
    const asked = this.#people.ballots.current;
    // When the class is over, phones list all that was asked.
    const isOver = this.#present().every(({ cluster }) => cluster.ended);
    if (asked === null || isOver) return { question: null };
    const own = asked.grades[this.#people.placeOf(person)?.cluster ?? ''];
    const mine = asked.votes.map((vote) => vote[person]).findLast((choice) => choice !== undefined) ?? null;
    const found = own?.right ?? null;
    // Whoever has reached the goal need not wait for other clusters to hear it.
    const is = asked.question.goal !== undefined && found !== null ? 'graded' : asked.is;
    return {
      question: {
        ...this.#told({ ...asked, is }, [own]),
        mine,
        isRight:
          is !== 'graded' || mine === null || found === null ? null : isRight(asked.question, mine, found),
        answered: null,
        counts: isRevealed(asked) ? countsOf(asked) : null,
      },
    };
  }

  /** What consoles and walls are told. `isInstructor`: sees the counts before they are revealed. */
  newsFor(isInstructor: boolean): ServerPayload<'question'> {
    const asked = this.#people.ballots.current;
    if (asked === null) return { question: null };
    // A wall has the goal in large until somebody begins to try. Then the cluster is worth more.
    const isNew = !isInstructor && asked.question.goal !== undefined && !this.#hasBegun(asked);
    return {
      question: {
        ...this.#told(isNew ? { ...asked, is: 'open' } : asked, Object.values(asked.grades)),
        mine: null,
        isRight: null,
        answered:
          asked.question.goal === undefined
            ? { count: Object.keys(asked.votes.at(-1) ?? {}).length, of: this.#people.all.length }
            : null,
        counts: isInstructor || isRevealed(asked) ? countsOf(asked) : null,
      },
    };
  }

  #told({ question, votes, is, grades }: Asked, own: readonly (ClusterGrade | undefined)[]) {
    const { right, found, by, why } = findingsOf(question, own);
    const isGraded = is === 'graded';
    // How far the class has come is worth knowing while it still tries.
    const isKnown = isGraded || (question.goal !== undefined && Object.keys(grades).length > 0);
    return {
      number: this.#people.ballots.all.length,
      vote: votes.length === 1 ? (1 as const) : (2 as const),
      ...tellQuestion(question),
      span:
        question.number === undefined
          ? null
          : {
              min: question.number.min,
              max: question.number.max,
              unit: question.number.unit ?? '',
              found: isGraded ? found : null,
            },
      is: is === 'away' ? ('closed' as const) : is,
      right: isKnown ? right : null,
      by: isKnown ? by : null,
      why: isGraded ? why : null,
    };
  }

  /** Whether anybody has asked anything of a cluster since the question was. */
  #hasBegun({ closedAt }: Asked): boolean {
    return this.#present().some(({ cluster }) => {
      const last = cluster.sequencer.fold.world.operations.at(-1);
      return last !== undefined && last.invoked >= (closedAt?.[cluster.id] ?? 0);
    });
  }

  /** Virtual time in each cluster. */
  #now(): Record<string, number> {
    return Object.fromEntries(this.#present().map(({ cluster }) => [cluster.id, cluster.sequencer.fold.now]));
  }
}

function isRevealed({ is }: Asked): boolean {
  return is === 'revealed' || is === 'graded';
}
