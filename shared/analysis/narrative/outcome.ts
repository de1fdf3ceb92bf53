import { sampleText } from '../../describe/lists.ts';
import type { Simulation } from '../../engine/api.ts';
import type { OperationRecord } from '../../sim/operation.ts';
import { isCanvas } from '../../workloads/canvas.ts';
import { fatesOf } from '../fates/fates.ts';
import { isConfirmed, writesIn } from './data.ts';
import type { Line, Partition, Verdict } from './model.ts';
import { confirmedWritesWere, LISTED_MAX, quotedRequest } from './words.ts';

/* What a heal or a merge did to the class's writes. Every claim comes from their fates. */

type Outcome = Required<Pick<Line, 'text' | 'verdict'>>;

/** The lost writes, apart from those that were known before. */
export function lostSince(simulation: Simulation, known: readonly string[]): OperationRecord[] {
  const fates = fatesOf(simulation);
  const old = new Set(known);
  return simulation.world.operations.filter(({ id }) => fates.get(id)?.fate === 'lost' && !old.has(id));
}

export function lossVerdict(lost: readonly OperationRecord[]): Verdict {
  return { text: `${confirmedWritesWere(lost.length)} lost.`, tone: 'fail' };
}

/** Null if every confirmed write is accounted for. Only then may an outcome say that none was lost. */
export function uncertainOutcome(simulation: Simulation): Outcome | null {
  const fates = fatesOf(simulation);
  const { length } = simulation.world.operations.filter(
    (one) => fates.get(one.id)?.fate === 'unknown' && isConfirmed(one),
  );
  if (length === 0) return null;
  return {
    verdict: { text: 'Some writes are unaccounted for.', tone: 'info' },
    text: `The network is connected, but we can’t tell whether ${confirmedWritesWere(length)} kept.`,
  };
}

function lossList({ header }: Simulation, lost: readonly OperationRecord[]): string {
  return isCanvas(header) ? '' : `: ${sampleText(lost.map(quotedRequest), LISTED_MAX)}`;
}

export function healOutcome(
  simulation: Simulation,
  partition: Partition,
  lost: readonly OperationRecord[],
): Outcome {
  if (lost.length > 0) {
    const text = `After the heal, ${confirmedWritesWere(lost.length)} lost${lossList(simulation, lost)}.`;
    return { verdict: lossVerdict(lost), text };
  }
  if (partition.key === null) {
    const text = 'The network has healed, and nobody wrote during the partition.';
    return { verdict: { text: 'Healed. Nothing was tested.', tone: 'info' }, text };
  }
  const [replacement] = replacementsIn(simulation, partition);
  if (partition.isSplitBrain) return splitBrainOutcome(replacement, partition);
  const verdict = { text: 'Healed. No confirmed write was lost.', tone: 'ok' } as const;
  if (replacement === undefined)
    return { verdict, text: 'After the heal, the copies caught up, and no confirmed write was lost.' };
  const { write, cause } = replacement;
  const late = cause === undefined ? 'an unconfirmed write' : signed(cause, partition);
  return {
    verdict,
    text: `After the heal, ${late} arrived late and replaced ${signed(write, partition)}. Nothing was lost.`,
  };
}

function splitBrainOutcome(replacement: Replacement | undefined, partition: Partition): Outcome {
  if (replacement?.cause === undefined)
    return {
      verdict: { text: 'The split brain is over.', tone: 'info' },
      text: 'After the heal, the copies agreed. Until then, the sides could give different answers.',
    };
  const { write, cause } = replacement;
  return {
    verdict: {
      text: `At the heal, ${senderOf(cause, partition)}’s write replaced ${senderOf(write, partition)}’s.`,
      tone: 'info',
    },
    text: `After the heal, ${signed(cause, partition)} replaced ${signed(write, partition)}, as it would on one copy. The harm came earlier: the sides could give different answers.`,
  };
}

/** `cause`: undefined if it was one of several writes that had timed out. */
type Replacement = { readonly write: OperationRecord; readonly cause: OperationRecord | undefined };

/** Each side's last confirmed write, if a write that the partition had held back has replaced it. */
export function replacementsIn(
  simulation: Simulation,
  { from, until, key, sides, isSplitBrain }: Partition,
): Replacement[] {
  const fates = fatesOf(simulation);
  const writes = writesIn(simulation, from, until).filter((write) => write.key === key);
  const wasConfirmed = (write: OperationRecord): boolean =>
    isConfirmed(write) && (write.returned ?? 0) <= (until ?? Infinity);
  return sides.flatMap(({ nodes }): Replacement[] => {
    const write = writes.findLast((one) => wasConfirmed(one) && nodes.includes(one.node));
    const { fate, cause: id } = fates.get(write?.id ?? '') ?? {};
    if (write === undefined || fate !== 'replaced') return [];
    const cause = writes.find((one) => one.id === id && !nodes.includes(one.node));
    const wasHeldBack = cause === undefined ? id === null : isSplitBrain || !wasConfirmed(cause);
    return wasHeldBack ? [{ write, cause }] : [];
  });
}

export function mergeOutcome(simulation: Simulation, key: string, lost: readonly OperationRecord[]): Outcome {
  const merged = `The versions of ${isCanvas(simulation.header) ? 'the cells' : key} were merged`;
  if (lost.length === 0)
    return {
      verdict: { text: 'Merged, and no write was lost.', tone: 'ok' },
      text: `${merged}, and no confirmed write was lost.`,
    };
  const loss = `${confirmedWritesWere(lost.length)} lost`;
  return {
    verdict: { text: `Merged, but ${loss}.`, tone: 'fail' },
    text: `${merged}, and ${loss}${lossList(simulation, lost)}.`,
  };
}

function senderOf({ node }: OperationRecord, { sides }: Partition): string {
  return sides.find(({ nodes }) => nodes.includes(node))?.name ?? node;
}

function signed(write: OperationRecord, partition: Partition): string {
  return `${quotedRequest(write)} from ${senderOf(write, partition)}`;
}
