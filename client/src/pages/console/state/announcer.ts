import type { Headline, SideReport, Situation } from '../../../../../shared/analysis/situation.ts';
import type { NodeId } from '../../../../../shared/sim/operation.ts';
import type { ActiveFault } from '../../../moments/faults.ts';

/** The class at one moment, as a person who does not see the picture is told about it. */
type AnnouncerState = {
  readonly faults: readonly ActiveFault[];
  readonly situation: Situation;
  readonly leader: NodeId | null;
  readonly paused: boolean;
};

/** Something worth saying aloud, once. */
export type Announcement =
  | { readonly kind: 'fault'; readonly fault: ActiveFault }
  | { readonly kind: 'undone'; readonly fault: ActiveFault }
  | { readonly kind: 'whole' }
  | { readonly kind: 'leader'; readonly node: NodeId | null }
  | { readonly kind: 'held'; readonly paused: boolean }
  | { readonly kind: 'side'; readonly side: SideReport }
  /** The whole cluster came into a state that no single side shows. */
  | { readonly kind: 'headline'; readonly situation: Situation };

/** How long nobody must lead before that is news: every change of leader has such a gap, virtual ms. */
const LEADERLESS_MIN = 3000;

/**
 * Compares moment with moment and tells what is new. A side that elects is no news yet: what comes of it
 * is, and only when it differs from what its nodes could do before.
 */
export class Announcer {
  #before: AnnouncerState | null = null;
  /** The state of each node's side when it last settled. */
  #settled = new Map<NodeId, SideReport['state']>();
  #announced: NodeId | null = null;
  #leaderlessSince: number | null = null;

  /** `now`: virtual time. The first moment is where listening begins, and no news. */
  read(moment: AnnouncerState, now: number): Announcement[] {
    const before = this.#before;
    this.#before = moment;
    if (before === null) {
      this.#announced = moment.leader;
      this.#settle(moment.situation);
      return [];
    }
    return [
      ...faultAnnouncements(before.faults, moment.faults),
      ...this.#settle(moment.situation).map((side): Announcement => ({ kind: 'side', side })),
      ...headlineAnnouncements(before.situation, moment.situation),
      ...this.#leaderAnnouncements(moment.leader, now),
      ...(before.paused === moment.paused ? [] : [{ kind: 'held', paused: moment.paused } as const]),
    ];
  }

  #leaderAnnouncements(leader: NodeId | null, now: number): Announcement[] {
    if (leader === this.#announced) {
      this.#leaderlessSince = null;
      return [];
    }
    if (leader === null) {
      this.#leaderlessSince ??= now;
      if (now - this.#leaderlessSince < LEADERLESS_MIN) return [];
    }
    this.#leaderlessSince = null;
    this.#announced = leader;
    return [{ kind: 'leader', node: leader }];
  }

  /** Sides whose settled state is another than that of their nodes before. */
  #settle(situation: Situation): SideReport[] {
    return situation.sides.filter((side) => {
      if (side.state === 'electing') return false;
      const changed = side.nodes.some((node) => (this.#settled.get(node) ?? side.state) !== side.state);
      for (const node of side.nodes) this.#settled.set(node, side.state);
      return changed;
    });
  }
}

/** Headlines that are true of the sides together only. */
const WHOLE: readonly Headline[] = ['split-brain', 'healing', 'conflicts'];

function headlineAnnouncements(before: Situation, situation: Situation): Announcement[] {
  const isNew = before.headline !== situation.headline && WHOLE.includes(situation.headline);
  return isNew ? [{ kind: 'headline', situation }] : [];
}

function faultAnnouncements(before: readonly ActiveFault[], now: readonly ActiveFault[]): Announcement[] {
  const were = new Set(before.map((fault) => fault.key));
  const are = new Set(now.map((fault) => fault.key));
  const gone = before.filter((fault) => !are.has(fault.key));
  const made = now
    .filter((fault) => !were.has(fault.key))
    .map((fault): Announcement => ({ kind: 'fault', fault }));
  if (now.length === 0 && gone.length > 0) return [{ kind: 'whole' }];
  return [...gone.map((fault): Announcement => ({ kind: 'undone', fault })), ...made];
}
