import type { NodeId } from '../../../../../../shared/sim/operation.ts';
import type { PaintingView } from '../../../../../../shared/wire/painting.ts';
import { SILENCE_MS, type NodeWork } from '../../node/node-work.ts';
import type { OwnNodeView } from '../../node/own-node-view.ts';
import type { StudentState } from '../../state/student-state.svelte.ts';

/** What a node remembers of a round, to explain its result. */
export class RoundMemory {
  /** It was the leader at some time during this picture's partition. */
  hasLed = false;
  /** The node that this one last voted for; null if it has seen no election. */
  votedFor: NodeId | null = null;
  #picture: number | null = null;
  #now: number;
  #leaderHeardAt = 0;
  /** How long each kind of work lasted during this picture's partition. One entry per role and quorum size, leader or hub state. */
  readonly #durations = new Map<string, { readonly work: NodeWork; readonly ms: number }>();

  constructor(now: number) {
    this.#now = now;
  }

  /** What the node did for most of the partition; null if this page did not see it. */
  get workDuringPartition(): NodeWork | null {
    return [...this.#durations.values()].sort((a, b) => b.ms - a.ms)[0]?.work ?? null;
  }

  update({ work, messages, now }: OwnNodeView, { picture, phase }: PaintingView): void {
    if (picture.number !== this.#picture) {
      this.#durations.clear();
      this.hasLed = false;
    }
    const heardAt = work.leader?.heardAt ?? now;
    // A follower learns of a partition only by silence, so its time counts up to the leader's last message.
    const ms = Math.min(
      SILENCE_MS,
      work.role === 'follower' ? heardAt - this.#leaderHeardAt : now - this.#now,
    );
    if (phase === 'paint' && ms > 0) this.#addDuration(work, ms);
    this.hasLed ||= phase === 'paint' && work.role === 'leader';
    const vote = messages.find(({ direction, topic }) => direction === 'sent' && topic === 'vote');
    this.votedFor = [...(vote?.peers ?? [])].at(-1) ?? this.votedFor;
    this.#leaderHeardAt = heardAt;
    this.#picture = picture.number;
    this.#now = now;
  }

  #addDuration(work: NodeWork, ms: number): void {
    const key = `${work.role} ${work.leader?.id} ${work.quorum?.answering} ${work.hub?.state}`;
    this.#durations.set(key, { work, ms: ms + (this.#durations.get(key)?.ms ?? 0) });
  }
}

/** A memory outlives the screens, so that a vote or a look inside the node leaves no gap in it. */
const memories = new WeakMap<StudentState, { readonly seatKey: string; readonly memory: RoundMemory }>();

/** The memory of the student's node, which starts afresh with each act and seat. A past moment gets an empty one. */
export function memoryOf(student: StudentState, nodeView: OwnNodeView): RoundMemory {
  if (nodeView === student.pastView.shown?.nodeView) return new RoundMemory(nodeView.now);
  const known = memories.get(student);
  const seatKey = `${student.seat.part?.act} ${student.seat.part?.cluster} ${nodeView.id}`;
  if (known?.seatKey === seatKey) return known.memory;
  if (known === undefined) {
    student.seat.addObserver((next) => {
      const { view } = student.painting;
      if (view !== null) memoryOf(student, next).update(next, view);
    });
  }
  const memory = new RoundMemory(nodeView.now);
  memories.set(student, { seatKey, memory });
  return memory;
}
