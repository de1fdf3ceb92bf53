import path from 'node:path';
import { pathToFileURL } from 'node:url';
import { ClassroomFile } from '#server/classrooms/state/classroom-file.ts';
import type { ClassroomState, Student } from '#server/classrooms/state/classroom-state.ts';
import { StoredClassroom } from '#server/classrooms/state/stored-classroom.ts';
import { marksOf } from '#server/classrooms/views/marks/table-view.ts';
import { overviewOf } from '#server/classrooms/views/overview/class-overview.ts';
import { openMemoryStore } from '../teaching/memory-store.ts';
import { VirtualClass } from '../teaching/virtual-class.ts';
import { median, row, timed } from './measure.ts';
import type { Bench, Row } from './report.ts';

const RUNS = 9;
const QUESTIONS_PER_MEETING = 4;
const WEEK_MS = 7 * 24 * 3_600_000;
const QUESTION = { text: 'Which?', choices: ['A', 'B', 'C', 'D'].map((text) => ({ text })) };

/** `changesPhones`: a third of the class comes to each meeting on a new browser. */
type Term = { students: number; meetings: number; changesPhones: boolean };

export const marks: Bench = {
  name: 'marks',
  text: `Everybody answers ${QUESTIONS_PER_MEETING} questions in each meeting, half of them in two votes. A figure is the median of ${RUNS} replies, with their JSON, each from a class that was just loaded`,
  async run() {
    const large = { students: 1000, meetings: 25, changesPhones: false };
    const [table, earlier] = await timesOf([
      replyOf(await storedTerm(large), StoredClassroom, marksOf),
      ...(await earlierGradebook(large)),
    ]);
    const returning = (meetings: number) => storedTerm({ students: 300, meetings, changesPhones: true });
    const [short, long] = await timesOf([
      replyOf(await returning(5), StoredClassroom, overviewOf),
      replyOf(await returning(25), StoredClassroom, overviewOf),
    ]);
    const comparison = (): Row[] => [
      row("  the other checkout's gradebook", earlier.ms, 'ms', earlier.size),
      row('  the table takes', (100 * table.ms) / earlier.ms, '%', "target at most 25 of release 1.2.0's"),
    ];
    return [
      row('the table of 1,000 students and 100 questions blocks the server for', table.ms, 'ms', table.size),
      ...(earlier === undefined ? [] : comparison()),
      row(
        'the overview of 300 students, a third on new browsers each time, after 5 meetings',
        short.ms,
        'ms',
      ),
      row('  after 25 meetings', long.ms, 'ms'),
      row('  their ratio', long.ms / short.ms, 'times', 'target at most 6'),
    ];
  },
};

/** Loads a class afresh, and returns the work that is timed. */
type Reply = () => Promise<() => string>;

function replyOf({ store, id }: StoredTerm, classes, view): Reply {
  return async () => {
    const stored = await classes.load(store, id);
    return () => JSON.stringify(view(stored));
  };
}

/** With `CHECKOUT`, the gradebook of that checkout, such as release 1.2.0, on the same class. */
async function earlierGradebook(term: Term): Promise<Reply[]> {
  const checkout = process.env.CHECKOUT;
  if (checkout === undefined) return [];
  const load = (file: string) =>
    import(pathToFileURL(path.resolve(checkout, 'server/classrooms', file)).href);
  const [state, views] = [await load('state/stored-classroom.ts'), await load('views/marks/gradebook.ts')];
  const stored = await storedTerm(term);
  // Release 1.2.0 refuses a file with corrections.
  const file = await ClassroomFile.load(stored.store, stored.id);
  await file.change((content) => ({ ...content, marking: null }));
  return [replyOf(stored, state.StoredClassroom, views.gradebookOf)];
}

/** The replies take turns, so that a change in the machine's speed affects them alike. */
async function timesOf(replies: readonly Reply[]): Promise<{ ms: number; size: string }[]> {
  const results = replies.map(() => ({ times: [], text: '' }));
  for (let run = 0; run < RUNS; run++) {
    for (const [i, reply] of replies.entries()) {
      const work = await reply();
      results[i].times.push(timed(() => (results[i].text = work())).wall);
    }
  }
  return results.map(({ times, text }) => ({
    ms: median(times),
    size: `${Math.round(text.length / 1000)} kB`,
  }));
}

type StoredTerm = Awaited<ReturnType<typeof storedTerm>>;

/** One real answer is copied into a whole term. */
async function storedTerm(term: Term) {
  const room = await VirtualClass.open({ form: { system: 'single-copy', nodes: 3 } }, 1);
  await room.cue({ kind: 'ask', question: QUESTION, key: 1 });
  await room.vote(room.students[0], 1);
  await room.cue({ kind: 'reveal' });
  await room.pass(500);
  const [store, { id }] = [openMemoryStore(room.medium), room.classroom];
  const file = await ClassroomFile.load(store, id);
  await file.change((state) => withTerm(state, term));
  return { store, id };
}

function withTerm(state: ClassroomState, term: Term): ClassroomState {
  const [[template], [question], [meeting]] = [
    state.students.values(),
    state.questions.asked,
    state.meetings,
  ];
  const students = new Map<string, Student>();
  const join = (student: number): string => {
    const person = `p${students.size + 1}`;
    const lineage = students.size < term.students ? {} : { sameAs: `p${student + 1}`, isReturning: true };
    students.set(person, { ...template, name: `Student ${student}`, studentId: `s${student}`, ...lineage });
    return person;
  };
  let people = Array.from({ length: term.students }, (_, student) => join(student));
  const [asked, meetings] = [[], []];
  for (let week = 0; week < term.meetings; week++) {
    const changesPhone = (student: number): boolean =>
      term.changesPhones && week > 0 && student % 3 === week % 3;
    people = people.map((person, student) => (changesPhone(student) ? join(student) : person));
    const began = meeting.began + week * WEEK_MS;
    meetings.push({ ...meeting, began, lastActive: began, people });
    for (let i = 0; i < QUESTIONS_PER_MEETING; i++) {
      const votes = Array.from({ length: 1 + (i % 2) }, (_, round) =>
        Object.fromEntries(people.map((person, student) => [person, (student + week + round) % 4])),
      );
      const sittings = [{ at: began, voters: people.length }];
      asked.push({ ...question, ref: `question-${asked.length}`, votes, sittings });
    }
  }
  return { ...state, students, meetings, questions: { asked, shown: null } };
}
