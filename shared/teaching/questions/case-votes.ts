import { groupBy } from '#shared/base/group-by.ts';
import { keysOf } from '#shared/base/table.ts';
import type { Answer } from '#shared/practice/skill.ts';
import { formatList } from '#shared/text/lists.ts';
import type { AskedCase, AskedQuestion } from './asked-question.ts';
import { allAnswers, finalVotes } from './question-results.ts';

/*
 * The answer to a case is a set of items. It is stored as one number, so that it is counted, dated and erased like any
 * other vote. That number never leaves the server.
 */

/** What a class answered in one vote on a case. */
export type CaseTally = {
  readonly voters: number;
  /** How many gave exactly the right answer. */
  readonly right: number;
  /** How many chose each item, in the order of the case's items. */
  readonly chosen: readonly number[];
  /** How many chose none of them. */
  readonly none: number;
  readonly commonestWrong: { readonly answer: Answer; readonly count: number } | null;
};

/** Null unless the case can be answered so. */
export function voteFor({ items, form, none }: AskedCase, answer: Answer): number | null {
  const bits = items.flatMap((item, place) => (answer.includes(item) ? 2 ** place : []));
  const hasAllowedSize = answer.length === 0 ? none !== undefined : form === 'set' || answer.length === 1;
  return hasAllowedSize && bits.length === answer.length ? bits.reduce((sum, bit) => sum + bit, 0) : null;
}

export function answerIn({ items }: AskedCase, vote: number): Answer {
  return items.filter((_, place) => hasItem(vote, place));
}

function hasItem(vote: number, place: number): boolean {
  return Math.floor(vote / 2 ** place) % 2 === 1;
}

/** One for each round of `votes`. */
export function talliesOf(practice: AskedCase, key: number, votes: AskedQuestion['votes']): CaseTally[] {
  return finalVotes(votes).map((round) => {
    const cast = keysOf(round).flatMap((person) => round[person] ?? []);
    const wrong = cast.filter((vote) => vote !== key);
    const [commonest] = byFrequency(wrong);
    return {
      voters: cast.length,
      right: cast.length - wrong.length,
      chosen: practice.items.map((_, place) => cast.filter((vote) => hasItem(vote, place)).length),
      none: cast.filter((vote) => vote === 0).length,
      commonestWrong:
        commonest === undefined
          ? null
          : { answer: answerIn(practice, commonest.vote), count: commonest.count },
    };
  });
}

function byFrequency(votes: readonly number[]): { vote: number; count: number }[] {
  return [...groupBy(votes, (vote) => vote)]
    .map(([vote, { length: count }]) => ({ vote, count }))
    .sort((a, b) => b.count - a.count || a.vote - b.vote);
}

/** A graded case as lists and reports show it. `votes` has the stored vote behind each of its choices. */
export type ListedCase = { readonly asked: AskedQuestion; readonly votes: readonly number[] };

/** Each student's story lists the same cases. */
const listedCases = new WeakMap<AskedQuestion, ListedCase>();

/**
 * A case as a multiple-choice question. Its choices are the right answer and then every other that was given. The
 * story, the overview and the report use this form, because an answer's stored bits stay on the server.
 */
export function listedCase(stored: AskedQuestion): ListedCase | null {
  const { practice, key, question, untallied } = stored;
  if (practice === undefined || key === undefined) return null;
  const known = listedCases.get(stored);
  if (known !== undefined) return known;
  const votes = [
    key,
    ...byFrequency(allAnswers(stored).filter((vote) => vote !== key)).map(({ vote }) => vote),
  ];
  const asChoices = (rounds: AskedQuestion['votes']): AskedQuestion['votes'] =>
    rounds.map((round) =>
      Object.fromEntries(keysOf(round).map((person) => [person, votes.indexOf(round[person] ?? key)])),
    );
  const choices = votes.map((vote) => ({
    text: vote === 0 ? (practice.none ?? '') : formatList(answerIn(practice, vote).map(String)),
  }));
  const asked: AskedQuestion = {
    ...stored,
    question: { text: practice.statement, choices, explains: question.explains },
    votes: asChoices(stored.votes),
    ...(untallied && { untallied: asChoices(untallied) }),
    grades: Object.fromEntries(keysOf(stored.grades).map((cluster) => [cluster, { right: 0, by: null }])),
  };
  listedCases.set(stored, { asked, votes });
  return { asked, votes };
}
