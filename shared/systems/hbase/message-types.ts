import type { Rows, WalEntry } from './rows.ts';

/** Messages between the master and region servers, for moving regions between live servers. */
export type MoveMessage =
  /** A region server that an administrator started reports that it has no regions. */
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

/**
 * Messages between a write-ahead log's writer, the data nodes that store it (its pipeline) and the master. `log` is the
 * writer's name, and `generation` grows whenever the pipeline changes.
 */
export type LogMessage =
  /** The writer sends the whole log to each data node of a new pipeline. */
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
  /** A data node has stored the log's first `length` entries. */
  | {
      readonly kind: 'log-ack';
      readonly log: string;
      readonly generation: number;
      readonly length: number;
    }
  /** A data node rejects a write: the master has sealed the log, or there is no replica of that generation. */
  | { readonly kind: 'log-refused'; readonly log: string; readonly why: 'sealed' | 'missing' }
  /** The master requests a dead server's log. With `seal`, the data node also rejects further writes to it. */
  | { readonly kind: 'log-recover'; readonly log: string; readonly seal: boolean }
  | {
      readonly kind: 'log-recovered';
      readonly log: string;
      readonly generation: number;
      /** Null if this data node has no replica. */
      readonly entries: readonly WalEntry[] | null;
    };
