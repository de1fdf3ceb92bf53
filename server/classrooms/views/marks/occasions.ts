import type { AskedQuestion } from '#shared/teaching/questions/asked-question.ts';
import type { PersonId } from '#server/clusters/seats/connection.ts';
import { actOfQuestion, partOfAct, partOfQuestion, type Part } from '../../state/class-parts.ts';
import type { Act } from '../../state/classroom-state.ts';
import type { Attempt, ClassAnswers } from '../../state/marks/columns.ts';
import { participantsOf } from '../../state/participants.ts';
import { meetingStartsOf } from './meeting-starts.ts';

/** When each act began, by its first recording, in milliseconds since 1970. It dates what has no time of its own. */
export type ActTimes = ReadonlyMap<string, number>;

/** A question or a round within one meeting. Times are milliseconds since 1970, and null if they are unknown. */
export type Occasion = {
  readonly part: Part;
  /** Undefined if nothing that is stored says. */
  readonly act: Act | undefined;
  readonly happenedAt: number | null;
  /** The time by which the routes' `from` and `until` choose it. A vote has that at which most students answered. */
  readonly at: number | null;
  /** The records that took part. Some may have been erased since. */
  readonly people: readonly PersonId[];
  /** For a goal: how many of them have their mark from this meeting, because their cluster did not try again. */
  readonly marked?: number;
};

type Sitting = Omit<Occasion, 'part' | 'act'>;

/** Finds when students took part in a class's questions and rounds. */
export class Occasions {
  readonly #stored: ClassAnswers;
  readonly #actTimes: ActTimes;

  constructor(stored: ClassAnswers, actTimes: ActTimes) {
    this.#stored = stored;
    this.#actTimes = actTimes;
  }

  get ofRounds(): Occasion[] {
    return this.#stored.history.all.flatMap((act) =>
      participantsOf(act).map(({ at, people }) => {
        const time = at ?? this.#startOf(act);
        return { part: partOfAct(act), act, happenedAt: time, at: time, people };
      }),
    );
  }

  /** At least one, oldest first. A vote or a goal can stay open from one week to the next, and then has several. */
  ofQuestion(attempt: Attempt): Occasion[] {
    const { all: acts } = this.#stored.history;
    const { asked } = attempt;
    const where = { part: partOfQuestion(asked, acts), act: actOfQuestion(asked, acts) };
    const sittings = asked.question.goal === undefined ? this.#ofVote(attempt) : this.#ofGoal(attempt);
    return sittings.map((sitting) => ({ ...sitting, ...where }));
  }

  #ofVote({ asked, answers }: Attempt): Sitting[] {
    const { sittings = [] } = asked;
    const at = this.#busiestTimeOf(asked, [asked]);
    if (sittings[0]?.people === undefined) return [{ happenedAt: at, at, people: answers.people }];
    // A sitting still names the students who were erased.
    const voters = new Set(answers.people);
    return sittings.map(({ at: happenedAt, people = [] }) => ({
      happenedAt,
      at,
      people: people.filter((person) => voters.has(person)),
    }));
  }

  #ofGoal({ asked, number, answers }: Attempt): Sitting[] {
    const { meetings, questions } = this.#stored;
    // Nobody votes on a goal, so it has the time of its lesson's other questions, if they were asked in its meeting.
    const inLesson = questions.current.asked.filter(
      ({ role }) => role !== null && role.act === asked.role?.act,
    );
    const lessonTime = this.#busiestTimeOf(asked, inLesson);
    const startOf = meetingStartsOf(meetings.all, []);
    const tries = meetings.triesAtGoal(number - 1).flatMap(({ began, seats }, place, all) => {
      const isLessonTime = began === null || (lessonTime !== null && startOf(lessonTime) === began);
      const people = Object.values(seats).flat();
      const at = isLessonTime ? lessonTime : began;
      const isLastTry = (cluster: string): boolean =>
        !all.slice(place + 1).some((later) => cluster in later.seats);
      const marked = Object.entries(seats).flatMap(([cluster, seated]) =>
        isLastTry(cluster) ? seated : [],
      ).length;
      return people.length === 0 ? [] : { happenedAt: began ?? lessonTime, at, people, marked };
    });
    return tries.length > 0 ? tries : [{ happenedAt: lessonTime, at: lessonTime, people: answers.people }];
  }

  #busiestTimeOf(asked: AskedQuestion, votes: readonly AskedQuestion[]): number | null {
    const [busiest] = votes.flatMap(({ sittings = [] }) => sittings).sort((a, b) => b.voters - a.voters);
    return busiest?.at ?? this.#startOf(actOfQuestion(asked, this.#stored.history.all));
  }

  #startOf(act: Act | undefined): number | null {
    return this.#actTimes.get(act?.clusters[0] ?? '') ?? null;
  }
}
