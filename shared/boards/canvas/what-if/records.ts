import type { Command } from '#shared/engine/command.ts';
import type { ChangingWhatIfId, WhatIfId } from '#shared/round/what-ifs.ts';
import type { NodeId } from '#shared/sim/operation.ts';
import type { GroupLayout } from '../round-record.ts';
import type { CanvasSetup } from '../setups.ts';

/** The choices of each question that a what-if can ask. Stored votes depend on their order. */
export const WHAT_IF_CHOICES = {
  'who-paints': ['only-a', 'only-b', 'both', 'nobody'],
  'whose-strokes': ['a', 'b', 'later'],
} as const;
export type WhatIfQuestion = keyof typeof WHAT_IF_CHOICES;
export type WhatIfChoice = (typeof WHAT_IF_CHOICES)[WhatIfQuestion][number];

/** The two groups of the round that raised the question. */
export type TwoGroups = {
  readonly a: readonly NodeId[];
  readonly b: readonly NodeId[];
  /** Empty unless the class is large. */
  readonly hubs: readonly NodeId[];
};

/** How a what-if's cluster differs from the round's. */
export type ClusterChange = {
  readonly groups?: { readonly A: NodeId[]; readonly B: NodeId[] };
  /** They hold from the cluster's first moment. */
  readonly commands?: readonly Command[];
};

/** A round of the canvas with one change. It is played in a fresh cluster, and earns no marks. */
export type WhatIf = {
  /** The round after which it is offered. */
  readonly after: CanvasSetup['id'];
  readonly opensIn: 'predict' | 'drop-out';
  /** Whether the round's usual rule, such as that the later stroke wins, is still true after the change. */
  readonly keepsRule: boolean;
  /** Null where the what-if cannot work. */
  change(groups: TwoGroups): ClusterChange | null;
  /** What the class predicts, and the choice that comes true if the teacher cuts between the groups. */
  readonly prediction?: { readonly question: WhatIfQuestion; readonly expected: WhatIfChoice };
  /** Whether the groups were as the question describes them. A teacher may have moved nodes. */
  isPremiseMet?(a: GroupLayout, b: GroupLayout): boolean;
};

export const FAST_CLOCK_MS = 60_000;

/** `again` is not among them: it changes nothing, and works on every board. */
export const WHAT_IFS = {
  'leader-in-minority': {
    after: 'quorum-loss',
    opensIn: 'predict',
    keepsRule: true,
    change: (groups) => leaderAmong(groups.a, groups),
    prediction: { question: 'who-paints', expected: 'only-b' },
    isPremiseMet: (a, b) => a.hadLeader && votesOf(a) < votesOf(b),
  },
  'leader-in-majority': {
    after: 'quorum-loss',
    opensIn: 'predict',
    keepsRule: true,
    change: (groups) => leaderAmong(groups.b, groups),
    prediction: { question: 'who-paints', expected: 'only-b' },
    isPremiseMet: (a, b) => b.hadLeader && votesOf(a) < votesOf(b),
  },
  'equal-sides': {
    after: 'quorum-loss',
    opensIn: 'predict',
    keepsRule: true,
    change({ a, b, hubs }) {
      // Only the hubs vote, and five of them have no equal halves.
      if (hubs.length > 0) return null;
      const count = a.length + b.length;
      // Nobody sits at the added node, so a bot plays it.
      const nodes = [...a, ...b, ...(count % 2 === 0 ? [] : [`n${count + 1}`])];
      return { groups: { A: nodes.slice(0, nodes.length / 2), B: nodes.slice(nodes.length / 2) } };
    },
    prediction: { question: 'who-paints', expected: 'nobody' },
    isPremiseMet: (a, b) => votesOf(a) === votesOf(b),
  },
  crashes: {
    after: 'quorum-loss',
    opensIn: 'drop-out',
    keepsRule: true,
    // Students' nodes have no votes to lose where only the hubs vote.
    change: ({ hubs }) => (hubs.length > 0 ? null : {}),
  },
  'fast-clocks': {
    after: 'split-brain',
    opensIn: 'predict',
    keepsRule: false,
    change: ({ a }) => ({ commands: a.map((node) => ({ kind: 'skew', node, offset: FAST_CLOCK_MS })) }),
    prediction: { question: 'whose-strokes', expected: 'a' },
  },
} as const satisfies Record<ChangingWhatIfId, WhatIf>;

/** The what-ifs in which the class predicts. Each table of their texts has an entry for every one. */
export type PredictedWhatIfId = {
  [Id in ChangingWhatIfId]: (typeof WHAT_IFS)[Id] extends { prediction: object } ? Id : never;
}[ChangingWhatIfId];

export function isPredicted(id: WhatIfId): id is PredictedWhatIfId {
  return findWhatIf(id)?.prediction !== undefined;
}

/** Whether a round, by its groups at the cut, already was as the what-if describes. Playing that would only repeat it. */
export function repeatsRound(whatIf: WhatIf, [a, b]: readonly GroupLayout[]): boolean {
  return a !== undefined && b !== undefined && whatIf.isPremiseMet?.(a, b) === true;
}

/** Null unless A is the small side. */
function leaderAmong(nodes: readonly NodeId[], { a, b, hubs }: TwoGroups): ClusterChange | null {
  const node = nodes.find((one) => hubs.length === 0 || hubs.includes(one));
  // The node that stands for election first wins it.
  return node === undefined || a.length >= b.length ? null : { commands: [{ kind: 'timeout', node }] };
}

function votesOf({ nodes, votes }: GroupLayout): number {
  return votes?.has ?? nodes;
}

/** Null for `again`. */
export function findWhatIf(id: WhatIfId): WhatIf | null {
  return id === 'again' ? null : WHAT_IFS[id];
}
