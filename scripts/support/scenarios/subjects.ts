import type { Options } from '#shared/sim/operation.ts';
import { SYSTEMS } from '#shared/systems/index.ts';
import type { Knobs, System } from '#shared/systems/system.ts';

/** A system as the scenarios are played with it: with its defaults, or asked for something else. */
export type Subject = {
  readonly system: System;
  readonly title: string;
  readonly knobs: Knobs;
  readonly read: Options;
  readonly write: Options;
  /** One node at a time, or a majority, puts all writes of a key in order: then none is overwritten unseen. */
  readonly isOrdered: boolean;
};

type Variant = {
  readonly system: string;
  readonly title: string;
  readonly knobs?: Knobs;
  readonly read?: Options;
  readonly write?: Options;
};

/** Settings that people often ask for besides the defaults. */
const VARIANTS: readonly Variant[] = [
  {
    system: 'mongodb',
    title: 'w: 1 and reads from the nearest member',
    write: { w: 1 },
    read: { readPreference: 'nearest' },
  },
  { system: 'dynamodb', title: 'a global table', knobs: { mode: 'global-eventual' } },
  { system: 'dynamodb', title: 'a strong global table', knobs: { mode: 'global-strong' } },
  { system: 'couchdb', title: 'a cluster', knobs: { mode: 'cluster' } },
  { system: 'etcd', title: 'serializable reads', read: { consistency: 'serializable' } },
  {
    system: 'cassandra',
    title: 'QUORUM',
    read: { consistency: 'QUORUM' },
    write: { consistency: 'QUORUM' },
  },
  {
    system: 'riak',
    title: 'siblings and pr = pw = quorum',
    knobs: { allowMult: true },
    read: { pr: 'quorum' },
    write: { pw: 'quorum' },
  },
];

/** Every system with its defaults, each followed by its variants. */
export const SUBJECTS: readonly Subject[] = SYSTEMS.flatMap((system) =>
  [
    { system: system.id, title: 'defaults' },
    ...VARIANTS.filter((variant) => variant.system === system.id),
  ].map(({ title, knobs = {}, read = {}, write = {} }: Variant): Subject => {
    // In a system called AP any node takes writes, so none can put them in order. The box office orders only its sales.
    const isOrdered =
      system.label !== 'AP' && system.id !== 'box-office' && knobs['mode'] !== 'global-eventual';
    return { system, title, knobs, read, write, isOrdered };
  }),
);
