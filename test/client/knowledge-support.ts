import { onTestFinished } from 'vitest';
import { knowledgeOf } from '#client/src/pages/student/lesson/knowledge/knowledge.ts';
import { LessonActivity } from '#client/src/pages/student/lesson/lesson-activity.svelte.ts';
import { loadLabels } from '#client/src/pages/student/node/message-labels.ts';
import { loadRunner } from '#client/src/pages/student/parts.ts';
import { LocalNode } from '#client/src/pages/student/state/seat.svelte.ts';
import { ENGINE_NUMBER } from '#shared/engine/number.ts';
import { FakeConnection } from './student-support.ts';

/** A phone without a screen: it runs its node from the server's events, and says what it would draw. */
export function headlessPhone() {
  const connection = new FakeConnection();
  const seat = new LocalNode(connection);
  const cards = new LessonActivity(connection, seat);
  onTestFinished(() => [seat, cards].forEach((part) => part.stop()));
  return {
    async receive(event, payload) {
      if (event === 'seat') await Promise.all([loadRunner(ENGINE_NUMBER, payload), loadLabels()]);
      connection.say(event, payload);
    },
    knowledge: () => knowledgeOf({ nodeView: seat.nodeView, activity: cards.activity, cards }),
  };
}
