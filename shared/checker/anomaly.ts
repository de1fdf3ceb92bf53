import type { Json } from '../base/json.ts';
import type { Table } from '../base/table.ts';
import type { Operation } from './history.ts';

/** The names that people have for the things that go wrong. */
export const ANOMALY_KINDS = [
  'stale read',
  'lost acknowledged write',
  'lost update',
  'dirty read',
  'double spend',
  'oversold stock',
  'two lock holders',
  'double booking',
  'done twice',
  'money made or lost',
  'resurrected delete',
  'diverged replicas',
] as const;
export type AnomalyKind = (typeof ANOMALY_KINDS)[number];

/** Something that went wrong, with the operations that show it, and what happened in a sentence. */
export type Anomaly = {
  readonly kind: AnomalyKind;
  readonly operations: readonly Operation[];
  readonly story: string;
};

/** How a run ended, as far as somebody knows who has seen its replicas. */
export type Ending = {
  /** The values that replicas hold under each key, each once; null where nobody has looked. */
  readonly held: Readonly<Table<readonly Json[]>> | null;
  /** Since when replicas have had nothing more to tell each other; infinite while they have. Milliseconds. */
  readonly since: number;
};
