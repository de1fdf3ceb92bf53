import * as v from 'valibot';
import { Header } from '../engine/header.ts';
import { Name } from '../sim/operation.ts';

/** Settings as they were asked for: each system says which it has, and what they may be. */
const Settings = v.optional(v.record(v.string(), v.unknown()), {});

const Whole = (min: number) => v.pipe(v.number(), v.integer(), v.minValue(min));

/** What a cluster is opened with, as a person fills it in. What is left out has a sensible choice already. */
export const ClusterSetup = v.strictObject({
  system: v.string(),
  workload: v.optional(v.string(), 'key-value'),
  nodes: v.optional(Whole(1), 12),
  /** Further machines, which run and are no members at first. */
  spares: v.optional(Whole(0), 0),
  /** How many, of equal size; or which nodes are in each. Unless given: groups that suit the system and the workload. */
  groups: v.optional(v.union([v.pipe(Whole(1), v.maxValue(26)), v.record(Name, v.array(Name))])),
  knobs: Settings,
  /** Further stores, each for the keys that begin with its name and a slash. */
  stores: v.optional(v.record(Name, v.strictObject({ system: v.string(), knobs: Settings }))),
  seed: v.optional(Header.entries.seed),
  network: v.optional(Header.entries.network),
});
export type ClusterSetup = v.InferOutput<typeof ClusterSetup>;
