import { render } from '@testing-library/svelte';
import { tick } from 'svelte';
import { onTestFinished } from 'vitest';
import type { QuestionView } from '#client/src/text/questions.ts';
import Student from '#client/src/pages/student/Student.svelte';
import { KNOWLEDGE_FIGURE } from '#client/src/pages/student/lesson/LessonNode.svelte';
import { MODES } from '#client/src/pages/student/modes/modes.ts';
import { loadRunner } from '#client/src/pages/student/parts.ts';
import { StudentState } from '#client/src/pages/student/state/student-state.svelte.ts';
import { SeatToken } from '#client/src/pages/student/state/token.ts';
import { ENGINE_NUMBER } from '#shared/engine/number.ts';
import type { PhoneStep, StudentLessonView } from '#shared/teaching/slide.ts';
import { choice, Cluster, FakeConnection } from './student-support.ts';

export const QUESTION: QuestionView = {
  number: 1,
  vote: 1,
  text: 'Which colour wins?',
  kind: 'choice',
  choices: ['Red', 'Blue'],
  span: null,
  is: 'open',
  gradable: true,
  mine: null,
  answered: null,
  counts: null,
  right: null,
  isRight: null,
  by: null,
  why: null,
};

export const ACTIVITY: StudentLessonView = {
  lesson: { id: 'colours', title: 'Two writers', minutes: 5 },
  section: 'run',
  task: 'watch',
  caption: null,
  role: null,
  card: null,
  hasTurnAhead: false,
  hasPoll: false,
  keys: [{ key: 'colour', label: 'Team colour' }],
  isPaused: false,
  allowsFreePlay: false,
  result: null,
  score: { right: 0, of: 0 },
};

export function stepOf(changes: Partial<PhoneStep>): PhoneStep {
  return {
    slide: 1,
    isReview: false,
    heading: null,
    given: null,
    outcome: null,
    term: null,
    figure: null,
    nodeSince: null,
    showsExercise: false,
    result: null,
    isResultDelayed: false,
    teammates: null,
    ...changes,
  };
}

/** A rendered student page with a real node behind it and a scripted server. */
export async function openPhone(system = 'etcd', node = 'n2', knobs = {}) {
  await Promise.all([
    loadRunner(ENGINE_NUMBER, choice(system)),
    MODES.load('plain'),
    MODES.load('lesson'),
    KNOWLEDGE_FIGURE.load('figure'),
  ]);
  const token = new SeatToken('K7M2QD', '');
  token.value = 'a-token-of-twenty-letters';
  const connection = new FakeConnection();
  const student = new StudentState('K7M2QD', token, () => connection);
  onTestFinished(() => student.stop());
  const cluster = new Cluster(system, node, ['n1', 'n2', 'n3'], knobs);
  connection.say('seat', cluster.seat());
  render(Student, { student });
  const phone = {
    connection,
    student,
    cluster,
    sent: (event: string) => connection.asked.filter((asked) => asked.event === event),
    async runUntil(time: number) {
      connection.say('frame', cluster.frame(time));
      await tick();
    },
    async activity(changes: Partial<StudentLessonView> | null) {
      connection.say('activity', { activity: changes && { ...ACTIVITY, ...changes } });
      await tick();
    },
    async question(changes: Partial<QuestionView> | null) {
      connection.say('question', { question: changes && { ...QUESTION, ...changes } });
      await tick();
    },
    disconnect: () => connection.become({ kind: 'lost', because: null }),
    reconnect: () => connection.become({ kind: 'online' }),
  };
  await phone.runUntil(3000);
  return phone;
}
