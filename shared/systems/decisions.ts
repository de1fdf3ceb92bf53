import type { Decision } from '../sim/decision.ts';
import type { NodeId, Stored, Value } from '../sim/operation.ts';

/** A sale as a node knows it. `at` is by the seller's clock. */
export type SaleFacts = { readonly customer: Stored; readonly at: number; readonly by: NodeId };

/** Every kind of decision that a system leaves to people: its options, and the facts that the node has. */
type Decisions = {
  /** Box office: a customer wants a seat. `yes`, `no` and `silent` together are all nodes, this one included. */
  serve: {
    option: 'sell' | 'refuse' | 'wait';
    facts: {
      readonly seat: string;
      readonly customer: Value;
      readonly yes: readonly NodeId[];
      readonly no: readonly NodeId[];
      readonly silent: readonly NodeId[];
      /** The seat's owner, if this node or one that answered knows of one. */
      readonly soldTo: Stored;
      /** How often this customer has been asked to wait. */
      readonly waits: number;
    };
  };
  /** Box office: the node learns of a second sale of a seat. */
  merge: {
    option: 'mine' | 'theirs';
    facts: { readonly seat: string; readonly mine: SaleFacts; readonly theirs: SaleFacts };
  };
};

export type DecisionKind = keyof Decisions;
export type OptionOf<K extends DecisionKind> = Decisions[K]['option'];
export type FactsOf<K extends DecisionKind> = Decisions[K]['facts'];

/** A decision with the types of its kind. */
export type KnownDecision = {
  [K in DecisionKind]: {
    readonly kind: K;
    readonly options: readonly OptionOf<K>[];
    readonly rule: OptionOf<K>;
    readonly facts: FactsOf<K>;
  };
}[DecisionKind];

/** An open decision or a move, typed so that a `switch` on its kind narrows its facts. */
export function known<D extends Decision>(decision: D): Omit<D, keyof KnownDecision> & KnownDecision {
  return decision as unknown as Omit<D, keyof KnownDecision> & KnownDecision;
}
