import type { OwnNodeView } from '../../node/own-node-view.ts';
import type { StudentState } from '../../state/student-state.svelte.ts';
import { NodeTracker } from './node-tracker.ts';

type Tracked = { readonly seatKey: string; readonly tracker: NodeTracker };

/** A tracker outlives the screens, so that a vote or a look inside the node leaves no gap in it. */
const trackedByStudent = new WeakMap<StudentState, Tracked>();

/** The tracker of the student's node, which starts afresh with each act and seat. A past moment gets an empty one. */
export function trackerOf(student: StudentState, nodeView: OwnNodeView): NodeTracker {
  if (nodeView === student.pastView.shown?.nodeView) return new NodeTracker(nodeView);
  const tracked = trackedByStudent.get(student);
  const seatKey = `${student.seat.part?.act} ${student.seat.part?.cluster} ${nodeView.id}`;
  if (tracked?.seatKey === seatKey) return tracked.tracker;
  if (tracked === undefined) observe(student);
  const tracker = new NodeTracker(nodeView);
  trackedByStudent.set(student, { seatKey, tracker });
  return tracker;
}

function observe(student: StudentState): void {
  student.seat.addObserver({
    onEvent(event, choice) {
      if (student.painting.view !== null) trackedByStudent.get(student)?.tracker.onEvent(event, choice);
    },
    onView(nodeView) {
      const { view } = student.painting;
      if (view !== null) trackerOf(student, nodeView).onView(nodeView, view);
    },
  });
}
