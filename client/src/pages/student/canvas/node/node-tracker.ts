import type { Choice } from '../../../../../../shared/engine/api.ts';
import type { NodeId } from '../../../../../../shared/sim/operation.ts';
import type { MirrorEvent } from '../../../../../../shared/sim/timeline.ts';
import type { PaintingView } from '../../../../../../shared/wire/painting.ts';
import type { OwnNodeView } from '../../node/own-node-view.ts';
import { MessageLog } from './message-log.ts';
import { nodeWorkOf, SILENCE_MS, type Beginnings, type NodeWork } from './node-work.ts';
import { roleOf, type Role } from './role.ts';

type Round = Pick<PaintingView, 'picture' | 'phase'>;

/** What a node remembers of a round: the few facts that its present view does not hold. */
export class NodeTracker {
  readonly log: MessageLog;
  /** It was the leader at some time during this picture's partition. */
  hasLed = false;
  #since: Beginnings;
  #role: Role;
  #picture: number | null = null;
  #now: number;
  #leaderHeardAt = 0;
  /** How long each kind of work lasted during this picture's partition. One entry per role and quorum size, leader or hub state. */
  readonly #durations = new Map<string, { readonly work: NodeWork; readonly ms: number }>();

  constructor(nodeView: OwnNodeView) {
    this.log = new MessageLog(nodeView.id);
    this.#now = nodeView.now;
    this.#role = roleOf(nodeView);
    const recently = nodeView.now - SILENCE_MS;
    this.#since = { role: recently, picture: recently };
  }

  /** What the node did for most of the partition; null if this page did not see it. */
  get workDuringPartition(): NodeWork | null {
    return [...this.#durations.values()].sort((a, b) => b.ms - a.ms)[0]?.work ?? null;
  }

  workOf(nodeView: OwnNodeView): NodeWork {
    return nodeWorkOf(nodeView, this.#since);
  }

  hasVotedFor(node: NodeId): boolean {
    return this.log.votedFor === node;
  }

  onEvent(event: MirrorEvent, choice: Pick<Choice, 'system' | 'stores'>): void {
    this.log.add(event, choice);
  }

  onView(nodeView: OwnNodeView, { picture, phase }: Round): void {
    // A change happened at some time since the previous view.
    const before = Math.max(this.#now, nodeView.now - SILENCE_MS);
    const role = roleOf(nodeView);
    if (role !== this.#role) this.#since = { ...this.#since, role: before };
    if (this.#picture !== null && picture.number !== this.#picture) {
      this.#since = { ...this.#since, picture: before };
      this.#durations.clear();
      this.hasLed = false;
    }
    const work = this.workOf(nodeView);
    const heardAt = work.leader?.heardAt ?? nodeView.now;
    // A follower learns of a partition only by silence, so its time counts up to the leader's last message.
    const ms = Math.min(
      SILENCE_MS,
      role === 'follower' ? heardAt - this.#leaderHeardAt : nodeView.now - before,
    );
    if (phase === 'paint' && ms > 0) this.#addDuration(work, ms);
    this.hasLed ||= phase === 'paint' && role === 'leader';
    this.#leaderHeardAt = heardAt;
    this.#role = role;
    this.#picture = picture.number;
    this.#now = nodeView.now;
  }

  #addDuration(work: NodeWork, ms: number): void {
    const key = `${work.role} ${work.leader?.id} ${work.quorum?.answering} ${work.hub?.state}`;
    this.#durations.set(key, { work, ms: ms + (this.#durations.get(key)?.ms ?? 0) });
  }
}
