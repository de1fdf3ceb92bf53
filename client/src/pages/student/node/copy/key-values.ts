import { keysOf } from '../../../../../../shared/base/table.ts';
import type { OperationRecord, Value } from '../../../../../../shared/sim/operation.ts';
import type { OwnNodeView } from '../own-node-view.ts';

/** The known values under one key: held by this node, or seen in this student's last read of it. */
export type KeyValues = {
  readonly key: string;
  /** The key's name in a lesson's story. */
  readonly label?: string;
  readonly values: readonly (Value | readonly Value[])[];
  readonly version: string;
  /** The node itself holds nothing under the key; other nodes answered the read. */
  readonly fromRead: boolean;
};

/**
 * The node's data, plus the student's latest reads of keys stored elsewhere. Concurrent values have to be merged by a
 * student, who may be at any node.
 */
export function keyValuesOf(nodeView: Pick<OwnNodeView, 'view' | 'operations'>): KeyValues[] {
  const { data } = nodeView.view;
  const own = keysOf(data).flatMap((key): KeyValues[] => {
    const found = data[key];
    return found === undefined
      ? []
      : [{ key, values: found.values, version: found.version, fromRead: false }];
  });
  const seen = new Set(own.map(({ key }) => key));
  const read: KeyValues[] = [];
  for (const record of nodeView.operations) {
    if (record.class !== 'ok' || record.returned === null || seen.has(record.key)) continue;
    // The latest word on the key decides: what was written since is merged already.
    seen.add(record.key);
    const values = valuesOf(record);
    if (values.length > 0) read.push({ key: record.key, values, version: '', fromRead: true });
  }
  return [...own, ...read];
}

/** Explains an empty node: a request has succeeded, but the system stores each key on some nodes only. */
export function isStoredElsewhere({ system, operations }: OwnNodeView): boolean {
  const isPlaced = system.placement !== undefined || system.judgeKey !== undefined;
  return isPlaced && operations.some((record) => record.class === 'ok');
}

/** The values that a read returned; none for anything else. */
function valuesOf(record: OperationRecord): readonly (Value | readonly Value[])[] {
  if (record.kind !== 'read' || record.result === null) return [];
  const { values, value } = record.result;
  return values ?? (value === undefined ? [] : [value]);
}
