import type { StudentLessonView } from '#shared/teaching/slide.ts';
import { isUpkeep } from '../../../student/node/message-log.ts';
import type { OwnNodeView } from '../../../student/node/own-node-view.ts';

/** The node without the messages of earlier steps. */
export function duringStep(nodeView: OwnNodeView, activity: StudentLessonView | null): OwnNodeView {
  const since = activity?.step?.nodeSince ?? 0;
  const messages = nodeView.messages.filter((entry) => isUpkeep(entry) || entry.lastAt >= since);
  return { ...nodeView, messages };
}
