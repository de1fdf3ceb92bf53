import type { AskedQuestion } from '#shared/teaching/questions/asked-question.ts';
import { gradeFor } from '#shared/teaching/questions/question-results.ts';
import { votedQuestion } from '#shared/teaching/questions/replaced-prediction.ts';
import type { PersonId } from '#server/clusters/seats/connection.ts';
import type { MeetingLog } from '../meetings/meeting-log.ts';
import { memberSetOf } from '../meetings/member-set.ts';
import { numberOf } from '../records.ts';
import type { Roster } from '../roster.ts';
import { answerKeyOf, type AnswerKey } from './answer-key.ts';

/** What one record answered in one vote, or its cluster's result at a goal. */
export type Answer = {
  readonly person: PersonId;
  /** Null for a goal. */
  readonly vote: number | null;
  /** 1 in the vote after the discussion. */
  readonly round: number;
  /** False if the record had lost its seat when the vote closed. */
  readonly isTallied: boolean;
  readonly isRight: boolean | null;
};

/** A student's earliest and latest answers. They are the same if the student answered once. */
export type Answers = { readonly first: Answer; readonly last: Answer };

type Sections = { readonly roster: Roster; readonly meetings: MeetingLog };

/** Every phone's row asks which questions have answers. */
const knownVoters = new WeakMap<AskedQuestion, readonly PersonId[]>();

/** The stored answers to one question, judged by its key. */
export class QuestionAnswers {
  readonly #asked: AskedQuestion;
  readonly #roster: Roster;
  /** The question that has the votes. Null for a goal, unless an older release took votes on its prediction. */
  readonly #voted: AskedQuestion | null;
  readonly #key: AnswerKey;
  /** At a goal, by cluster: who sat in it during the last meeting in which the goal was open there. */
  readonly #seats = new Map<string, readonly PersonId[]>();

  /** `corrected`: the votes that the teacher has made right. */
  constructor({ roster, meetings }: Sections, number: number, asked: AskedQuestion, corrected?: number[]) {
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
    if (goal?.isRight === true) return { first: goal, last: goal };
    const alone = this.#latestIn(0, records);
    const discussed = this.#latestIn(1, records);
    const first = alone ?? discussed ?? goal;
    return first === null ? null : { first, last: discussed ?? first };
  }

  /** The later answer wins, whatever the key. Taking the better one would let a student try every choice. */
  #latestIn(round: number, records: readonly PersonId[]): Answer | null {
    const tallied = this.#voted?.votes[round];
    if (tallied === undefined) return null;
    const untallied = this.#voted?.untallied?.[round];
    let latest: Answer | null = null;
    for (const person of records) {
      const vote = tallied[person] ?? untallied?.[person];
      if (vote === undefined) continue;
      const isRight = this.#key(vote, () => this.#roster.clustersOf(person));
      const answer = { person, vote, round, isTallied: tallied[person] !== undefined, isRight };
      if (latest === null || isLater(answer, latest)) latest = answer;
    }
    return latest;
  }

  /** A goal is reached if any of a student's devices sat in a cluster that reached it. */
  #goalOf(records: readonly PersonId[]): Answer | null {
    if (this.#seats.size === 0) return null;
    const results = records.flatMap((person): Answer[] => {
      const clusters = this.clustersAtGoal(person);
      if (clusters.length === 0) return [];
      const isRight = (gradeFor(this.#asked, clusters)?.right ?? null) !== null;
      return [{ person, vote: null, round: 0, isTallied: true, isRight }];
    });
    return results.find(({ isRight }) => isRight === true) ?? results[0] ?? null;
  }

  /** The clusters whose result at this goal is also a record's. None, if it was not there. */
  clustersAtGoal(person: PersonId): string[] {
    return this.#roster.clustersOf(person).filter((cluster) => {
      const people = this.#seats.get(cluster);
      return people !== undefined && memberSetOf(people).has(person);
    });
  }
}

/** Votes have no time. One is left out of the tally if its device lost its seat, so a tallied one came later. */
function isLater(one: Answer, other: Answer): boolean {
  return one.isTallied === other.isTallied ? numberOf(one.person) > numberOf(other.person) : one.isTallied;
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
