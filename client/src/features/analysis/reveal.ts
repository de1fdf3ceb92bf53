import { fateText } from '#shared/analysis/fates/fate-text.ts';
import { findErrorEntry } from '#shared/describe/error-entry.ts';
import { outcomeOf, type OutcomeKind } from '#shared/describe/outcome.ts';
import { outcomeMeaning } from '#shared/describe/outcomes/outcome-text.ts';
import type { NodeId, OperationRecord } from '#shared/sim/operation.ts';
import type { System } from '#shared/systems/system.ts';
import { systemFor } from '#shared/systems/system.ts';
import { t } from './messages.ts';
import type { RunJudgement } from '#shared/analysis/judge.ts';

/** A request's outcome, unless the analysis found that its answer was wrong. */
type Truth = OutcomeKind | 'lost' | 'stale';

/** An operation as its student saw it, beside what became of it and why. */
export type RevealedOperation = {
  readonly operation: OperationRecord;
  readonly truth: Truth;
  readonly why: string | null;
};

/** Each operation of a node: the answer it was given, and the truth. */
export function revealFor(
  node: NodeId,
  operations: readonly OperationRecord[],
  judgement: RunJudgement,
  system: System,
): RevealedOperation[] {
  const stories = new Map<string, string>();
  for (const { kind, operations: involved, story } of judgement.anomalies) {
    const last = involved.at(-1);
    if (last !== undefined && (kind === 'stale read' || kind === 'resurrected delete'))
      stories.set(last, story);
  }
  const byId = new Map(operations.map((operation) => [operation.id, operation]));
  for (const [id, { fate, cause }] of judgement.fates) {
    const write = byId.get(id);
    // For these two, the client's error says more.
    if (write?.node === node && fate !== 'unknown' && fate !== 'not-applied')
      stories.set(id, fateText(write, fate, byId.get(cause ?? '')));
  }
  return operations
    .filter((operation) => operation.node === node)
    .map((operation) => {
      const truth = truthOf(operation, judgement);
      return { operation, truth, why: stories.get(operation.id) ?? whyOf(operation, truth, system) };
    });
}

function truthOf(operation: OperationRecord, { stale, lost }: RunJudgement): Truth {
  if (lost.includes(operation.id)) return 'lost';
  return stale.includes(operation.id) ? 'stale' : outcomeOf(operation).kind;
}

function whyOf(operation: OperationRecord, truth: Truth, system: System): string | null {
  switch (truth) {
    case 'ok':
    case 'lost':
      return null;
    case 'not-applied':
      return outcomeMeaning(truth);
    case 'failed':
    case 'abandoned':
    case 'unknown': {
      const { errors } = systemFor(system, operation.key);
      const entry = findErrorEntry(errors, operation.error ?? '', operation.class);
      return entry?.when ?? outcomeMeaning(truth);
    }
    default:
      return t(`truthReasons.${truth}`);
  }
}
