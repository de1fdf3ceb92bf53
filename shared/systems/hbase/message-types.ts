import type { Rows, WalEntry } from './rows.ts';

/** Messages between the master and region servers, for moving regions between live servers. */
export type MoveMessage =
  /** A newly started region server reports that it has no regions. */
  | { readonly kind: 'report'; readonly server: string }
  | { readonly kind: 'close-region'; readonly region: string; readonly server: string }
  /** The region is closed and flushed. Its content is included for the next server. */
  | {
      readonly kind: 'region-closed';
      readonly region: string;
      readonly server: string;
      readonly rows: Rows;
      readonly sequence: number;
    }
  /** The region's return to this server is published, so it may serve it again. */
  | { readonly kind: 'region-announced'; readonly region: string; readonly server: string }
  /** The region is open and published on another server. */
  | { readonly kind: 'region-moved'; readonly region: string; readonly server: string };

/** Messages between a write-ahead log's writer, the data nodes and the master. `log` is the writer's name. */
export type LogMessage =
  | {
      readonly kind: 'log-open';
      readonly log: string;
      readonly generation: number;
      readonly entries: readonly WalEntry[];
    }
  | {
      readonly kind: 'log-append';
      readonly log: string;
      readonly generation: number;
      /** How many entries come before these. */
      readonly after: number;
      readonly entries: readonly WalEntry[];
    }
  | {
      readonly kind: 'log-ack';
      readonly log: string;
      readonly generation: number;
      readonly length: number;
    }
  | { readonly kind: 'log-refused'; readonly log: string; readonly why: 'sealed' | 'missing' }
  | { readonly kind: 'log-recover'; readonly log: string; readonly seal: boolean }
  | {
      readonly kind: 'log-recovered';
      readonly log: string;
      readonly generation: number;
      /** Null if this data node has no replica. */
      readonly entries: readonly WalEntry[] | null;
    };
