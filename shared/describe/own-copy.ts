import { lookUp } from '../base/table.ts';
import type { NodeId } from '../sim/operation.ts';
import type { DataView, ReplicaView } from '../sim/protocol.ts';

/** `keptFor`: the unreachable replica for which the node stands in. */
export type OwnCopy = { readonly values: DataView['values']; readonly keptFor: NodeId | null };

/** A node's copy of a key, as the wall draws it. `opening`: the number that the application assumes until the first write. */
export function ownCopy({ data, hints = [] }: ReplicaView, key: string, opening?: number): OwnCopy {
  const values = lookUp(data, key)?.values ?? [];
  if (values.length > 0) return { values, keptFor: null };
  const hint = hints.findLast((one) => one.key === key && one.values.length > 0);
  if (hint !== undefined) return { values: hint.values, keptFor: hint.owner };
  return { values: opening === undefined ? [] : [opening], keptFor: null };
}
