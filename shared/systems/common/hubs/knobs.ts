import type { Knob, Knobs } from '../../system.ts';

/** The settings for running on hubs: a few nodes to which all others attach. `text` and `source` describe `hubs`. */
export function hubKnobs({ text, source }: Pick<Knob, 'text' | 'source'>): readonly Knob[] {
  const common = { kind: 'integer', forScripts: true, default: 0, min: 0, unit: 'nodes' } as const;
  return [
    { ...common, name: 'hubs', text, source, max: 7 },
    {
      ...common,
      name: 'minorityNodes',
      text: 'With hubs: how many of the other nodes, counted from the first, belong to a minority of the hubs, such as the first two of five. With 0, all hubs get equal shares.',
      source: 'our choice: real clients prefer the servers in their own zone',
      max: 10_000,
    },
  ];
}

/** The error message if the hub settings do not fit a cluster of this size, or null. */
export function refuseHubKnobs(knobs: Knobs, nodes: number): string | null {
  const [hubs, inMinority] = [Number(knobs['hubs'] ?? 0), Number(knobs['minorityNodes'] ?? 0)];
  if (hubs > nodes) return `hubs: ${hubs} is more than the ${nodes} nodes of this cluster`;
  if (inMinority === 0) return null;
  if (hubs < 2) return 'minorityNodes: needs at least 2 hubs; set hubs, or leave this out';
  if (inMinority <= nodes - hubs) return null;
  return `minorityNodes: ${inMinority} is more than the ${nodes - hubs} nodes that are not hubs`;
}
