import { keepsCopies, openingValue } from '#shared/analysis/empty-copy.ts';
import { keysOf } from '#shared/base/table.ts';
import type { OperationRecord, Value } from '#shared/sim/operation.ts';
import { systemFor, type System } from '#shared/systems/system.ts';
import { keysOfWorkload } from '#shared/workloads/workload.ts';
import type { OwnNodeView } from '../own-node-view.ts';

/** The known values under one key: held by this node, or seen in this student's last read of it. */
export type KeyValues = {
  readonly key: string;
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

/** Like `keyValuesOf`, with the balances, stock and counts that nobody has changed yet, as the wall shows them. */
export function withOpeningValues(nodeView: OwnNodeView): KeyValues[] {
  const { system, view } = nodeView;
  const written = keyValuesOf(nodeView);
  const opening = openingValuesOf(nodeView)
    .filter(({ key }) => keepsCopies(view) && !isPlaced(systemFor(system, key)))
    .map(({ key, value }): KeyValues => {
      const copy = written.find((one) => one.key === key && one.values.some((held) => held !== null));
      return copy ?? { key, values: [value], version: '', fromRead: false };
    });
  return [...opening, ...written.filter(({ key }) => !opening.some((one) => one.key === key))];
}

/** What the workload's keys hold before the first write. */
export function openingValuesOf({ workload }: OwnNodeView): { key: string; value: number }[] {
  return keysOfWorkload(workload).flatMap((key) => {
    const value = openingValue(workload, key);
    return value === null ? [] : [{ key, value }];
  });
}

/** Explains an empty node: a request has succeeded, but the system stores each key on some nodes only. */
export function isStoredElsewhere({ system, operations }: OwnNodeView): boolean {
  return isPlaced(system) && operations.some((record) => record.class === 'ok');
}

/** Only some nodes store each key, and a node's view does not say which keys would be its own. */
function isPlaced(system: System): boolean {
  return system.placement !== undefined || system.judgeKey !== undefined;
}

/** The values that a read returned; none for anything else. */
function valuesOf(record: OperationRecord): readonly (Value | readonly Value[])[] {
  if (record.kind !== 'read' || record.result === null) return [];
  const { values, value } = record.result;
  return values ?? (value === undefined ? [] : [value]);
}
