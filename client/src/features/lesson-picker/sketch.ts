import { isFaultIn } from '#shared/describe/fault-kinds.ts';
import type { RequestStep, Script, Selector } from '#shared/simulate/script.ts';

/** The set-up of a lesson in outline, from its script alone. It shows what is asked, never how it turns out. */
export type Sketch = {
  /** A partition lies between the first two. */
  readonly groups: readonly { readonly name: string | null; readonly nodes: readonly SketchNode[] }[];
  readonly isPartitioned: boolean;
};

type SketchNode = {
  readonly id: string;
  readonly isFaulty: boolean;
  /** The value that it sends, or the kind of its request. */
  readonly request: string | null;
};

const NODES_MAX = 6;
const LABEL_MAX = 9;

export function sketchOf({ nodes, groups = {}, steps }: Script): Sketch {
  const all = typeof nodes === 'number' ? Array.from({ length: nodes }, (_, i) => `n${i + 1}`) : nodes;
  const partition = steps.find((step) => step.do === 'cause' || isFaultIn({ kind: step.do }, 'cut'));
  const named = groupsOf(groups, partition?.do === 'cut' ? (partition.between ?? []) : []);
  const blocks = named.length > 0 ? named : [{ name: null, ids: all }];
  const shown = blocks.flatMap(({ ids }) => ids).slice(0, NODES_MAX);

  const requests = steps.filter((step) => 'key' in step);
  // The first request on each side of the partition; without groups, each node's first change.
  const candidates =
    named.length > 0
      ? named.map(({ ids }) =>
          requests.find(({ at, node }) => at >= (partition?.at ?? 0) && ids.includes(node)),
        )
      : all.map((id) => requests.find((step) => step.node === id && step.do !== 'read'));
  const found = candidates.filter((step) => step !== undefined);
  const [first, last] = [found[0], found.at(-1)];
  // The labels of neighbours within a group would overlap.
  const areApart = named.length > 0 || shown.indexOf(last?.node ?? '') - shown.indexOf(first?.node ?? '') > 1;
  const drawn = areApart ? [first, last] : [first];

  const nodeOf = (id: string): SketchNode => {
    const request = drawn.find((step) => step?.node === id);
    const isFaulty = steps.some(
      (step) => isFaultIn({ kind: step.do }, 'stop', 'clock') && 'node' in step && step.node === id,
    );
    return { id, isFaulty, request: request === undefined ? null : labelOf(request) };
  };
  return {
    groups: blocks
      .map(({ name, ids }) => ({ name, nodes: ids.filter((id) => shown.includes(id)).map(nodeOf) }))
      .filter((group) => group.nodes.length > 0),
    isPartitioned: partition !== undefined,
  };
}

/** The script's groups, the two `sides` of its partition first. Without groups, the sides if they list their nodes. */
function groupsOf(
  groups: NonNullable<Script['groups']>,
  sides: readonly Selector[],
): { name: string; ids: string[] }[] {
  const named = Object.entries(groups).map(([name, ids]) => ({ name, ids }));
  if (named.length > 0)
    return named.sort((a, b) => Number(sides.includes(b.name)) - Number(sides.includes(a.name)));
  return sides.flatMap((ids, i) => (typeof ids === 'string' ? [] : [{ name: i === 0 ? 'A' : 'B', ids }]));
}

function labelOf({ do: kind, value }: RequestStep): string {
  if (typeof value !== 'string' || value.length > LABEL_MAX) return kind;
  return kind === 'remove' ? `− ${value}` : value;
}
