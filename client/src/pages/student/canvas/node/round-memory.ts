import type { NodeId } from '#shared/sim/operation.ts';
import type { OwnNodeView } from '../../node/own-node-view.ts';
import type { StudentState } from '../../state/student-state.svelte.ts';

/** What a node remembers beyond the messages that it still lists. */
export class RoundMemory {
  /** The node that this one last voted for; null if it has seen no election. */
  votedFor: NodeId | null = null;

  update({ messages }: OwnNodeView): void {
    const vote = messages.find(({ direction, topic }) => direction === 'sent' && topic === 'vote');
    this.votedFor = [...(vote?.peers ?? [])].at(-1) ?? this.votedFor;
  }
}

/** A memory outlives the screens, so that a vote or a look inside the node leaves no gap in it. */
const memories = new WeakMap<StudentState, { readonly seatKey: string; readonly memory: RoundMemory }>();

/** The memory of the student's node, which starts afresh with each act and seat. A past moment gets an empty one. */
export function memoryOf(student: StudentState, nodeView: OwnNodeView): RoundMemory {
  if (nodeView === student.pastView.shown?.nodeView) return new RoundMemory();
  const known = memories.get(student);
  const seatKey = `${student.seat.part?.act} ${student.seat.part?.cluster} ${nodeView.id}`;
  if (known?.seatKey === seatKey) return known.memory;
  if (known === undefined) {
    student.seat.addObserver((next) => {
      memoryOf(student, next).update(next);
    });
  }
  const memory = new RoundMemory();
  memories.set(student, { seatKey, memory });
  return memory;
}
