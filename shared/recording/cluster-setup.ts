import * as v from 'valibot';
import { Header } from '#shared/engine/header.ts';
import { Name } from '#shared/sim/operation.ts';

/** No setting is a list or an object. A system would quote it in its refusal, and overflow the stack on a deep one. */
const SettingValue = v.custom<unknown>(
  (value) => typeof value !== 'object' || value === null,
  'must be a number, a string, true or false',
);

/** Each system checks its own names and ranges. */
const Settings = v.optional(v.record(v.string(), SettingValue), {});

const IntegerFrom = (min: number) => v.pipe(v.number(), v.integer(), v.minValue(min));

/** The form for setting up a cluster. Omitted fields have defaults. */
export const ClusterSetup = v.strictObject({
  system: v.string(),
  workload: v.optional(v.string(), 'key-value'),
  nodes: v.optional(IntegerFrom(1), 12),
  /** Additional machines that run but are not initially members. */
  spares: v.optional(IntegerFrom(0), 0),
  /** A number of equal-sized groups, or the nodes in each. Default: groups that suit the system and workload. */
  groups: v.optional(v.union([v.pipe(IntegerFrom(1), v.maxValue(26)), v.record(Name, v.array(Name))])),
  knobs: Settings,
  /** Additional stores. Each serves the keys that start with its name and a slash. */
  stores: v.optional(v.record(Name, v.strictObject({ system: v.string(), knobs: Settings }))),
  seed: v.optional(Header.entries.seed),
  network: v.optional(Header.entries.network),
});
export type ClusterSetup = v.InferOutput<typeof ClusterSetup>;
