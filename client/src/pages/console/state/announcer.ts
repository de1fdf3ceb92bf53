import type { Headline, SideReport, Situation } from '../../../../../shared/analysis/situation.ts';
import type { NodeId } from '../../../../../shared/sim/operation.ts';
import type { ActiveFault } from '../../../moments/faults.ts';

/** The parts of a cluster's state that are announced to screen readers. */
type AnnouncerState = {
  readonly faults: readonly ActiveFault[];
  readonly situation: Situation;
  readonly leader: NodeId | null;
  readonly paused: boolean;
};

/** A change to announce once. */
export type Announcement =
  | { readonly kind: 'fault'; readonly fault: ActiveFault }
  | { readonly kind: 'undone'; readonly fault: ActiveFault }
  | { readonly kind: 'whole' }
  | { readonly kind: 'leader'; readonly node: NodeId | null }
  | { readonly kind: 'held'; readonly paused: boolean }
  | { readonly kind: 'side'; readonly side: SideReport }
  /** A cluster-wide state that no single side shows. */
  | { readonly kind: 'headline'; readonly situation: Situation };

/** Virtual milliseconds without a leader before that is announced. Every leader change has a short gap. */
const LEADERLESS_MIN = 3000;

/**
 * Compares successive states and reports the changes. An election in progress is not announced; its result is, if it
 * differs from the previous state of that side's nodes.
 */
export class Announcer {
  #before: AnnouncerState | null = null;
  /** The state of each node's side when it last settled. */
  #settled = new Map<NodeId, SideReport['state']>();
  #announcedLeader: NodeId | null = null;
  #leaderlessSince: number | null = null;

  /** `now` is virtual time. The first call only sets the baseline. */
  read(current: AnnouncerState, now: number): Announcement[] {
    const before = this.#before;
    this.#before = current;
    if (before === null) {
      this.#announcedLeader = current.leader;
      this.#settle(current.situation);
      return [];
    }
    return [
      ...faultAnnouncements(before.faults, current.faults),
      ...this.#settle(current.situation).map((side): Announcement => ({ kind: 'side', side })),
      ...headlineAnnouncements(before.situation, current.situation),
      ...this.#leaderAnnouncements(current.leader, now),
      ...(before.paused === current.paused ? [] : [{ kind: 'held', paused: current.paused } as const]),
    ];
  }

  #leaderAnnouncements(leader: NodeId | null, now: number): Announcement[] {
    if (leader === this.#announcedLeader) {
      this.#leaderlessSince = null;
      return [];
    }
    if (leader === null) {
      this.#leaderlessSince ??= now;
      if (now - this.#leaderlessSince < LEADERLESS_MIN) return [];
    }
    this.#leaderlessSince = null;
    this.#announcedLeader = leader;
    return [{ kind: 'leader', node: leader }];
  }

  /** Records each side's settled state, and returns the sides in which it changed for some node. */
  #settle(situation: Situation): SideReport[] {
    return situation.sides.filter((side) => {
      if (side.state === 'electing') return false;
      const changed = side.nodes.some((node) => (this.#settled.get(node) ?? side.state) !== side.state);
      for (const node of side.nodes) this.#settled.set(node, side.state);
      return changed;
    });
  }
}

/** Headlines that describe the sides together rather than any one of them. */
const CLUSTER_HEADLINES: readonly Headline[] = ['split-brain', 'healing', 'conflicts'];

function headlineAnnouncements(before: Situation, situation: Situation): Announcement[] {
  const isNew = before.headline !== situation.headline && CLUSTER_HEADLINES.includes(situation.headline);
  return isNew ? [{ kind: 'headline', situation }] : [];
}

function faultAnnouncements(before: readonly ActiveFault[], now: readonly ActiveFault[]): Announcement[] {
  const previousKeys = new Set(before.map((fault) => fault.key));
  const currentKeys = new Set(now.map((fault) => fault.key));
  const removed = before.filter((fault) => !currentKeys.has(fault.key));
  const added = now
    .filter((fault) => !previousKeys.has(fault.key))
    .map((fault): Announcement => ({ kind: 'fault', fault }));
  if (now.length === 0 && removed.length > 0) return [{ kind: 'whole' }];
  return [...removed.map((fault): Announcement => ({ kind: 'undone', fault })), ...added];
}
