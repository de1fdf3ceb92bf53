import type { NodeId } from './operation.ts';

/** All nodes of a run. `spares` are those that run but are not initially members. Default: none. */
type Nodes = { readonly nodes: readonly NodeId[]; readonly spares?: readonly NodeId[] | undefined };

/** The cluster's initial members. */
export function membersOf({ nodes, spares = [] }: Nodes): readonly NodeId[] {
  return spares.length === 0 ? nodes : nodes.filter((node) => !spares.includes(node));
}
