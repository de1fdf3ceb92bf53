import { isRight, optionAt, optionsOf } from '../../../shared/teaching/answers.ts';
import type { PastQuestion } from '../../../shared/wire/past-question.ts';
import type { PersonId } from '../../clusters/seats/audience.ts';
import type { Asked } from '../state/asked.ts';
import type { People } from '../state/people.ts';
import { countsOf, findingsOf, standingVotes, tellQuestion } from './telling.ts';

/** Whoever asks what a class was asked: anybody with the code, one of its students, or the instructor. */
export type Asker =
  | { readonly is: 'anybody' }
  | { readonly is: 'student'; readonly person: PersonId }
  | { readonly is: 'instructor'; readonly names: boolean };

/**
 * What a class was asked, and what its own run has said to it. Students are told their own answers, and nobody but the
 * instructor those of others. Questions that are still open are left out.
 */
export function pastQuestions(people: People, asker: Asker): PastQuestion[] {
  return people.ballots.all.flatMap((asked, i): PastQuestion[] => {
    const mine =
      asker.is === 'student' ? standingVotes(asked).map((vote) => vote[asker.person] ?? null) : null;
    const isDecided = Object.keys(asked.grades).length > 0;
    const isTold = asker.is === 'instructor' || isDecided || mine?.some((answer) => answer !== null) === true;
    if (asked.is === 'open' || !isTold) return [];
    const { question, grades } = asked;
    const cluster = asker.is === 'student' ? people.ballots.clusterOf(asker.person, asked) : null;
    const own = asker.is === 'student' ? [grades[cluster ?? '']] : Object.values(grades);
    const last = mine?.findLast((answer) => answer !== null) ?? null;
    return [
      {
        number: i + 1,
        lesson: question.lesson ?? null,
        ...tellQuestion(question),
        unit: question.number?.unit ?? '',
        ...findingsOf(question, own),
        mine,
        isRight: last === null ? null : wasRight(asked, cluster, last),
        votes: asker.is === 'instructor' ? votesOf(asked, people, asker.names) : null,
      },
    ];
  });
}

/** Null where the run of that cluster has not said what is right. */
function wasRight({ question, grades }: Asked, cluster: string | null, answer: number): boolean | null {
  const found = grades[cluster ?? '']?.right ?? null;
  return found === null ? null : isRight(question, answer, found);
}

function votesOf(asked: Asked, people: People, withNames: boolean): NonNullable<PastQuestion['votes']> {
  const counts = countsOf(asked);
  return standingVotes(asked).map((vote, i) => {
    const answers = Object.entries(vote);
    const marks = answers.flatMap(([person, answer]) => {
      return wasRight(asked, people.ballots.clusterOf(person, asked), answer) ?? [];
    });
    const namesAt = (place: number): string[] =>
      answers
        .filter(([, answer]) => optionAt(asked.question, answer) === place)
        .map(([person]) => people.nameOf(person) ?? '')
        .filter((name) => name !== '');
    return {
      counts: counts[i] ?? [],
      right: marks.filter((isRight) => isRight).length,
      graded: marks.length,
      names: withNames ? optionsOf(asked.question).map((_, place) => namesAt(place)) : null,
    };
  });
}
