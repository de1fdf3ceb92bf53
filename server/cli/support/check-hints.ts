import type { CheckedFile } from '#shared/checker/check-file.ts';
import { isReadOnly, type Operation } from '#shared/checker/history.ts';
import type { HistoryPart } from '#shared/checker/parts.ts';

/** Reasons why a verdict may be about how the file was written, and not about the system. */
export function hintsFor(
  { parts, judgement, doubt, unit, isWithheld }: CheckedFile,
  isModelGiven: boolean,
): string[] {
  if (isWithheld) return [];
  const { witness = [] } = judgement;
  return [
    !isModelGiven &&
      isUnwritten(witness[0], parts) &&
      'nothing writes this key, so it was judged as a register that starts empty; if it is something else, use --model counter, set or bank',
    witness.some((operation) => seesStartingValue(operation, parts)) &&
      'every key starts empty; if this one had a starting value, add a write of that value before all other operations',
    doubt?.kind === 'missing' &&
      `${unit} ${doubt.at} has no time, so events without one were placed right after the event before them`,
    doubt?.kind === 'against-index' &&
      `the time at ${unit} ${doubt.at} is earlier than that of the event before it; the times were not used to reorder the events`,
    doubt?.kind === 'unusable' && `${unit} ${doubt.at}: ${doubt.reason}; these values were ignored`,
  ].filter((hint) => hint !== false);
}

/** True for an operation on a register that the history only reads. */
function isUnwritten(operation: Operation | undefined, parts: readonly HistoryPart[]): boolean {
  if (operation === undefined) return false;
  return parts.some(({ history: { model, operations, failed } }) => {
    const own = [...operations, ...failed].filter(({ key }) => key === operation.key);
    return (
      (model === 'register' || model === 'kv') && own.length > 0 && own.every(({ kind }) => kind === 'read')
    );
  });
}

/** It found a value before any change to its key had been acknowledged. */
function seesStartingValue(operation: Operation, parts: readonly HistoryPart[]): boolean {
  const { kind, key, call, value, out } = operation;
  const seen: unknown =
    kind === 'cas' && out !== false && Array.isArray(value) ? value[0] : kind === 'read' ? out : null;
  const part = parts.find(({ history }) => history.operations.some((other) => other.key === key));
  if (seen === null || part === undefined || !['register', 'kv', 'counter'].includes(part.history.model))
    return false;
  return !part.history.operations.some(
    (other) => other.key === key && other.ret < call && !isReadOnly(other),
  );
}
