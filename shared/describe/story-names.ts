import { lookUp, type Table } from '../base/table.ts';

/** A lesson's names for its nodes, groups and keys. Undefined outside a lesson. */
export type Labels = Readonly<Table<string>> | undefined;

export function nodeName(labels: Labels, node: string): string {
  return lookUp(labels ?? {}, node) ?? node;
}

/** A key that the story does not name loses the prefix of its store. */
export function keyName(labels: Labels, key: string): string {
  if (labels === undefined) return key;
  return lookUp(labels, key) ?? key.slice(key.lastIndexOf('/', key.length - 2) + 1);
}
