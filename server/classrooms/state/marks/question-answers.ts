import type { Table } from '#shared/base/table.ts';
import type { AskedQuestion } from '#shared/teaching/questions/asked-question.ts';
import type { CorrectedKey } from '#shared/teaching/questions/corrected-key.ts';
import { gradeFor } from '#shared/teaching/questions/question-results.ts';
import { votedQuestion } from '#shared/teaching/questions/replaced-prediction.ts';
import type { PersonId } from '#server/clusters/seats/connection.ts';
import type { MeetingLog } from '../meetings/meeting-log.ts';
import { memberSetOf } from '../meetings/member-set.ts';
import { numberOf } from '../records.ts';
import type { Roster } from '../roster.ts';
import { answerKeyOf, type AnswerKey } from './answer-key.ts';

/** What a student answered in one vote, or their cluster's result at a goal. */
export type Answer = {
  /** Null for a goal. */
  readonly vote: number | null;
  /** 1 in the vote after the discussion. */
  readonly round: number;
  readonly isRight: boolean | null;
};

/** A student's earliest and latest answers. They are the same if the student answered once. */
export type Answers = { readonly first: Answer; readonly last: Answer };

type Sections = { readonly roster: Roster; readonly meetings: MeetingLog };

const REACHED: Answer = { vote: null, round: 0, isRight: true };
const MISSED: Answer = { vote: null, round: 0, isRight: false };

/** Every phone's row asks which questions have answers. */
const knownVoters = new WeakMap<AskedQuestion, readonly PersonId[]>();

/**
 * The stored answers to one question, judged by its key. Students who answered alike share one object: a large class
 * has 100,000 cells, and collecting an object for each took longer than computing them.
 */
export class QuestionAnswers {
  readonly #asked: AskedQuestion;
  readonly #roster: Roster;
  /** The question that has the votes. Null for a goal, unless it has replaced a prediction with stored votes. */
  readonly #voted: AskedQuestion | null;
  readonly #key: AnswerKey;
  /** At a goal, by cluster: who sat in it during the last meeting in which the goal was open there. */
  readonly #seats = new Map<string, readonly PersonId[]>();
  readonly #answers = new Map<number, Answer>();
  readonly #pairs = new Map<Answer, Map<Answer, Answers>>();

  constructor(
    { roster, meetings }: Sections,
    number: number,
    asked: AskedQuestion,
    corrected?: CorrectedKey,
  ) {
    const isGoal = asked.question.goal !== undefined;
    this.#asked = asked;
    this.#roster = roster;
    this.#voted = isGoal && asked.replaced?.is !== 'graded' ? null : votedQuestion(asked);
    this.#key = answerKeyOf(this.#voted ?? asked, corrected);
    // A goal that was left early has been missed by the clusters that had not reached it, if any had.
    if (!isGoal || Object.keys(asked.grades).length === 0) return;
    for (const { seats } of meetings.triesAtGoal(number - 1)) {
      for (const [cluster, people] of Object.entries(seats))
        if (asked.is !== 'graded' || cluster in asked.grades) this.#seats.set(cluster, people);
    }
  }

  /** The records that have an answer. Those of erased students stay in a closed vote. */
  get people(): readonly PersonId[] {
    const voters = this.#voted === null ? [] : votersOf(this.#voted);
    return this.#seats.size === 0 ? voters : [...new Set([...voters, ...[...this.#seats.values()].flat()])];
  }

  /** One student's answers on these devices, as if they had used one. Null if there are none. */
  of(records: readonly PersonId[]): Answers | null {
    const goal = this.#goalOf(records);
    if (goal === REACHED) return this.#pairOf(goal, goal);
    const alone = this.#latestIn(0, records);
    const discussed = this.#latestIn(1, records);
    const first = alone ?? discussed ?? goal;
    return first === null ? null : this.#pairOf(first, discussed ?? first);
  }

  /**
   * The later answer wins, whatever the key: taking the better one would let a student try every choice. Votes have no
   * time, but one is left out of the tally if its device lost its seat, so a tallied one came later.
   */
  #latestIn(round: number, records: readonly PersonId[]): Answer | null {
    return (
      this.#lastJoinedIn(this.#voted?.votes[round], round, records) ??
      this.#lastJoinedIn(this.#voted?.untallied?.[round], round, records)
    );
  }

  #lastJoinedIn(
    votes: Table<number> | undefined,
    round: number,
    records: readonly PersonId[],
  ): Answer | null {
    if (votes === undefined) return null;
    let voter = '';
    let vote: number | undefined;
    for (const person of records) {
      const own = votes[person];
      if (own === undefined || (vote !== undefined && numberOf(person) < numberOf(voter))) continue;
      voter = person;
      vote = own;
    }
    return vote === undefined ? null : this.#answerOf(voter, vote, round);
  }

  #answerOf(person: PersonId, vote: number, round: number): Answer {
    const isRight = this.#key(vote, () => this.#roster.clustersOf(person));
    const verdict = isRight === null ? 2 : Number(isRight);
    const id = (vote * 2 + round) * 3 + verdict;
    const known = this.#answers.get(id);
    if (known !== undefined) return known;
    const answer = { vote, round, isRight };
    this.#answers.set(id, answer);
    return answer;
  }

  #pairOf(first: Answer, last: Answer): Answers {
    const known = this.#pairs.get(first)?.get(last);
    if (known !== undefined) return known;
    const pair = { first, last };
    this.#pairs.set(first, (this.#pairs.get(first) ?? new Map<Answer, Answers>()).set(last, pair));
    return pair;
  }

  /** A goal is reached if any of a student's devices sat in a cluster that reached it. */
  #goalOf(records: readonly PersonId[]): Answer | null {
    if (this.#seats.size === 0) return null;
    const seated = records.map((person) => this.clustersAtGoal(person)).filter(({ length }) => length > 0);
    if (seated.length === 0) return null;
    const isReached = seated.some((clusters) => (gradeFor(this.#asked, clusters)?.right ?? null) !== null);
    return isReached ? REACHED : MISSED;
  }

  /** The clusters whose result at this goal is also a record's. None, if it was not there. */
  clustersAtGoal(person: PersonId): string[] {
    return this.#roster.clustersOf(person).filter((cluster) => {
      const people = this.#seats.get(cluster);
      return people !== undefined && memberSetOf(people).has(person);
    });
  }
}

function votersOf(asked: AskedQuestion): readonly PersonId[] {
  const known = knownVoters.get(asked);
  if (known !== undefined) return known;
  const rounds = [...asked.votes, ...(asked.untallied ?? [])];
  const [first = {}, ...others] = rounds;
  const latecomers = others.flatMap((round) => Object.keys(round).filter((person) => !(person in first)));
  const voters = Object.keys(first).concat([...new Set(latecomers)]);
  knownVoters.set(asked, voters);
  return voters;
}
