import type { OperationRequest } from '#shared/sim/operation.ts';
import { tagOf, withTag } from '#shared/teaching/tagged-items.ts';
import type { OwnNodeView } from '../node/own-node-view.ts';

/** One tap removes every tag with a request each, so their number is limited. */
const TAGS_MAX = 3;

export type TaggedRequests = {
  /** Null while the node's copy is full. */
  readonly add: OperationRequest | null;
  /** One for each tag that the node has seen. */
  readonly removes: readonly OperationRequest[];
};

/** Nodes take turns at the numbers, so each makes unique tags by itself: of two nodes, n1 has the odd ones. */
export function taggedRequests(
  { id, nodes, view, history }: Pick<OwnNodeView, 'id' | 'nodes' | 'view' | 'history'>,
  { key, item }: { readonly key: string; readonly item: string },
): TaggedRequests {
  const tagsIn = (values: readonly unknown[]): number[] =>
    values.flatMap((value) => tagOf(item, value) ?? []);
  const held = tagsIn((view.data[key]?.values ?? []).flat());
  const highest = Math.max(0, ...held, ...tagsIn(history.map(({ value }) => value)));
  const first = nodes.indexOf(id) + 1;
  const next = first + nodes.length * (Math.floor((highest - first) / nodes.length) + 1);
  return {
    add: held.length < TAGS_MAX ? { kind: 'add', key, value: withTag(item, next) } : null,
    removes: held.map((tag) => ({ kind: 'remove', key, value: withTag(item, tag) })),
  };
}
