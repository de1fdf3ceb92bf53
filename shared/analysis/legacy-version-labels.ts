import type { NodeId } from '../sim/operation.ts';
import type { DataView } from '../sim/protocol.ts';

/*
 * Engines up to 9 identify a stored version only by its label, which is written for display. They are frozen, so the
 * formats that this file reads cannot change. A later engine should report these facts as fields.
 */

/** What is known about one of the values in a copy. */
export type VersionFacts = {
  /** The node that took the write, if the store tells. */
  readonly writer: NodeId | undefined;
  /** Identifies the version, and stays the same while it is replicated and committed. */
  readonly stamp: string;
  /** Whether a reply that gave this version to its client means this value. Null if the store has no versions. */
  matchesReply(issued: string): boolean | null;
};

/** The facts about `copy.values[index]`. Siblings either have a label each, or share one. */
export function versionFacts({ version, values, via }: DataView, index: number): VersionFacts {
  const labels = version.split(' | ');
  const label = (labels.length === values.length ? labels[index] : undefined) ?? version;
  const [stamp = label] = label.split(',');
  return {
    writer: via ?? / by ([^#]+)/.exec(label)?.[1],
    stamp,
    matchesReply(issued) {
      if (label === '') return null;
      // HBase's label adds the region, and CouchDB's abbreviates the revision.
      return (
        label === issued || label.endsWith(`, ${issued}`) || (/^\d+-/.test(label) && issued.startsWith(label))
      );
    },
  };
}
