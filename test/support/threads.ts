import { startInlineThread } from '#server/jobs/inline-thread.ts';
import type { StartThread } from '#server/jobs/thread.ts';
import './shared-rehearsals.ts';

/**
 * Runs the real jobs inline, and copies what goes in and out as between threads. A real thread takes seconds to start from
 * source, and a fake clock does not wait for it.
 */
export const startTestThread: StartThread = (onEvent) => {
  const thread = startInlineThread((event) => onEvent(structuredClone(event)));
  return { run: (request) => thread.run(structuredClone(request)), stop: () => thread.stop() };
};
