import * as v from 'valibot';
import { errorKindOf, type OutcomeKind } from '#shared/describe/outcome.ts';
import { valuesOf } from '#shared/describe/values.ts';
import { Request, type OperationRecord } from '#shared/sim/operation.ts';
import { displayName } from '#shared/text/catalogue.ts';

/** The operation that decided a question, in readable form. */
export const DecidingRequest = v.strictObject({
  node: v.string(),
  request: Request,
  /** What came back; null if the answer had no value. */
  got: v.nullable(v.string()),
  class: v.picklist(['ok', 'fail', 'info']),
  /** Present only for a write that was answered but changed nothing. */
  applied: v.optional(v.literal(false)),
  error: v.nullable(v.string()),
});
export type DecidingRequest = v.InferOutput<typeof DecidingRequest>;

export function describeOperation({
  node,
  returned,
  result,
  error,
  ...operation
}: OperationRecord): DecidingRequest {
  const { kind, key, value, expected, to, options } = operation;
  const got = valuesOf(result);
  return {
    node,
    request: {
      kind,
      key,
      ...(value === null ? {} : { value }),
      ...(expected === undefined ? {} : { expected }),
      ...(to === undefined ? {} : { to }),
      ...(options === null ? {} : { options }),
    },
    got: got.length === 0 ? null : got.map(textOf).join(' | '),
    class: returned === null ? 'info' : operation.class,
    ...(result?.applied === false ? { applied: false } : {}),
    error,
  };
}

/** A request that was still pending when its question was graded is stored as `unknown`. */
export function storedOutcomeKind({
  class: outcomeClass,
  applied,
  error,
}: Pick<DecidingRequest, 'class' | 'applied' | 'error'>): OutcomeKind {
  if (outcomeClass === 'ok') return applied === false ? 'not-applied' : 'ok';
  if (outcomeClass === 'info') return 'unknown';
  return errorKindOf({ class: outcomeClass, error }) === 'refused' ? 'failed' : 'abandoned';
}

/** A request's `got` as readers see it. It is stored with the values' own names. */
export function displayedValues(got: string): string {
  return got
    .split(/( \| |, )/)
    .map(displayName)
    .join('');
}

function textOf(value: unknown): string {
  if (value === null) return '';
  if (Array.isArray(value)) return value.map(textOf).join(', ');
  return typeof value === 'string' ? value : JSON.stringify(value);
}
