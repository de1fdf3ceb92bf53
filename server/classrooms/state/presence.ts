import { keysOf, type Table } from '#shared/base/table.ts';
import type { AskedQuestion } from '#shared/teaching/questions/asked-question.ts';
import type { IsPresent } from '#shared/teaching/questions/question-events.ts';
import type { PersonId } from '#server/clusters/seats/connection.ts';
import { numberOf, recordIn, studentOf, type People } from './records.ts';

type Votes = Readonly<Table<unknown>>;

/** Whether a student has a seat, even if their phone is asleep. */
export function hasSeat({ students }: People, person: PersonId): boolean {
  const student = students.get(person);
  return student !== undefined && student.absent !== true;
}

/** Whose entries count in a round's plans and choices: those of the students who have a seat, from whichever browser. */
export function presenceIn(people: People): IsPresent {
  return isAmong(people, (votes) => votersOf(people, [...people.students.keys()], votes));
}

/** Whose answers count in a question's open vote: also those of absent students, because it can stay open for a week. */
export function talliedIn(people: People): IsPresent {
  return isAmong(people, (votes) => {
    const seated = [...people.students.keys()].filter((person) => hasSeat(people, person));
    const present = new Set(seated.map((person) => studentBehind(people, person)));
    const absent = [...standInsOf(people, votes)]
      .filter(([student, person]) => !present.has(student) && people.students.has(person))
      .map(([, person]) => person);
    return [...votersOf(people, seated, votes), ...absent];
  });
}

/** For each of these students who has a seat and has voted: themselves, or else the latest of their browsers that voted. */
export function votersOf(people: People, students: readonly PersonId[], votes: Votes): PersonId[] {
  const standIns = standInsOf(people, votes);
  return students
    .filter((person) => hasSeat(people, person))
    .flatMap((person) => (person in votes ? person : (standIns.get(studentBehind(people, person)) ?? [])));
}

/** Lists the first answer of a student who changed browsers between two votes under the ID of their second answer. */
export function withOneIdPerStudent(people: People, votes: AskedQuestion['votes']): AskedQuestion['votes'] {
  const [first = {}, second] = votes;
  if (second === undefined) return votes;
  const newcomers = keysOf(second).filter((person) => !(person in first));
  if (newcomers.length === 0) return votes;
  const successors = new Map(newcomers.map((person) => [studentBehind(people, person), person]));
  const renamed = Object.entries(first).map(([person, answer]) => {
    const successor = person in second ? undefined : successors.get(studentBehind(people, person));
    return [successor ?? person, answer] as const;
  });
  return [Object.fromEntries(renamed), second];
}

/** Anybody with a seat counts, so the voters are listed only if somebody without one has voted. */
function isAmong(people: People, listVoters: (votes: Votes) => PersonId[]): IsPresent {
  const counted = new Map<Votes, ReadonlySet<PersonId>>();
  return (person, votes) => {
    if (hasSeat(people, person)) return true;
    const voters = counted.get(votes) ?? new Set(listVoters(votes));
    counted.set(votes, voters);
    return voters.has(person);
  };
}

/** By student: the latest of their browsers that has voted and has no seat. */
function standInsOf(people: People, votes: Votes): Map<PersonId, PersonId> {
  const unseated = keysOf(votes)
    .filter((person) => !hasSeat(people, person) && recordIn(people, person) !== undefined)
    .sort((a, b) => numberOf(a) - numberOf(b));
  return new Map(unseated.map((person) => [studentBehind(people, person), person]));
}

function studentBehind(people: People, person: PersonId): PersonId {
  return studentOf(person, recordIn(people, person));
}
