import type { Table } from '../base/table.ts';
import type { Command } from '../engine/command.ts';
import type { Fold } from '../engine/door.ts';
import type { NodeId, OperationRequest } from '../sim/operation.ts';
import type { View } from './view.ts';

export type SceneOptions = {
  /** Null: choose by system and workload. */
  readonly view: View | null;
  /** Nodes to emphasise. */
  readonly focus: readonly NodeId[];
  /** Virtual time at which the step began. Requests since then are its subject. */
  readonly since: number;
  /** Story names for nodes, groups and keys. */
  readonly labels: Readonly<Table<string>>;
  /** Story names for requests, such as "Pay 20". */
  readonly requests: readonly {
    readonly node: NodeId;
    readonly request: OperationRequest;
    readonly label: string;
  }[];
  /** Faults and requests that are about to happen, for the picture of a question. */
  readonly planned: readonly Command[];
};

/** A picture of a cluster at one moment, as plain data. */
export type Scene = {
  readonly nodes: readonly { readonly id: NodeId; readonly label: string; readonly isFocused: boolean }[];
};

export function sceneOf({ header }: Fold, { labels, focus }: SceneOptions): Scene {
  return {
    nodes: header.nodes.map((id) => ({ id, label: labels[id] ?? id, isFocused: focus.includes(id) })),
  };
}
