import type { ServerPayload } from '#shared/wire/events.ts';
import type { QuestionView } from '../text/questions.ts';
import type { Connection } from './connection.ts';

/** Reports the current question together with the facts that the server sends just before it. Returns `unsubscribe`. */
export function onQuestion(
  connection: Pick<Connection, 'on'>,
  handler: (question: QuestionView | null) => void,
): () => void {
  let facts: ServerPayload<'prediction' | 'phrases'> | null = null;
  const subscriptions = [
    connection.on('prediction', (payload) => (facts = payload)),
    connection.on('phrases', (payload) => (facts = payload)),
    connection.on('question', ({ question }) => {
      const { question: number, ...own } = facts ?? {};
      handler(question !== null && question.number === number ? { ...question, ...own } : question);
    }),
  ];
  return () => subscriptions.forEach((unsubscribe) => unsubscribe());
}
