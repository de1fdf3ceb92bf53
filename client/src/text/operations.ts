import { displayName } from '#shared/text/catalogue.ts';
import { authorOf, parseKey } from '#shared/boards/canvas/picture.ts';
import { answerTo } from '#shared/boards/canvas/strokes.ts';
import { outcomeOf } from '#shared/describe/outcome.ts';
import { outcomeName } from '#shared/describe/outcomes/outcome-text.ts';
import { valueText, valuesOf, valuesText } from '#shared/describe/values.ts';
import type {
  OperationRecord,
  OperationRequest,
  Options,
  OptionValue,
  Result,
} from '#shared/sim/operation.ts';
import { keyName } from './canvas-names.ts';
import { formatList } from '#shared/text/lists.ts';
import { t } from './operations/messages.ts';

/** An option as people read it; a record's fields one after the other. */
export function optionText(chosen: OptionValue): string {
  if (typeof chosen !== 'object' || chosen === null) return String(chosen);
  return Object.entries(chosen)
    .map(([name, value]) => `${name} ${String(value)}`)
    .join(' ');
}

/** The options that were given, behind what was asked: ` (consistency QUORUM)`. Empty where none were. */
export function optionsText(options: Options | null): string {
  const given = Object.entries(options ?? {}).map(([name, chosen]) => `${name} ${optionText(chosen)}`);
  return given.length === 0 ? '' : ` (${given.join(', ')})`;
}

/** An operation as people read it: `write colour = red`. */
export function operationText(operation: OperationRequest | OperationRecord): string {
  const { kind, to } = operation;
  const cell = keyName(operation.key);
  const key = displayName(cell);
  if (cell !== operation.key && (kind === 'reserve' || kind === 'merge'))
    return t(`stroke.${kind === 'reserve' ? 'paint' : kind}`, {
      key,
      group: authorOf(operation.value ?? '').group,
    });
  const hasValue = operation.value !== undefined && operation.value !== null;
  const value = hasValue ? valueText(operation.value) : '';
  switch (kind) {
    case 'write':
      return t('write', { key, value: valueText(operation.value) });
    case 'merge':
      return t('merge', { key, value: valueText(operation.items?.keep ?? operation.value) });
    case 'cas':
      return t('cas', { key, expected: valueText(operation.expected), value: valueText(operation.value) });
    case 'transfer':
      return t('transfer', { key, value, to: to ?? t('nobody') });
    case 'reshard':
      return t('reshard', { key, to: to ?? '' });
    case 'like':
      return `${key} + 1`;
    case 'add':
    case 'remove':
    case 'append':
    case 'post':
    case 'send':
      return t(`item.${kind}`, { key, value });
    case 'increment':
    case 'reserve':
    case 'checkout':
      return hasValue ? t(`withValue.${kind}`, { key, value }) : t(`key.${kind}`, { key });
    case 'join':
    case 'leave':
    case 'lead':
      return t(`key.${kind}`, { key });
    case 'read':
    case 'delete':
    case 'sync':
    case 'create':
    case 'watch':
    case 'lock':
    case 'unlock':
      return t(`key.${kind}`, { key: hasValue ? `${key} = ${value}` : key });
  }
}

/** A result as people read it; empty where success says it all. */
export function resultText(result: Result | null): string {
  if (result === null) return '';
  return [siblingsText(result), ...resultNotes(result)].filter((part) => part !== '').join('; ');
}

function siblingsText(result: Result): string {
  const values = valuesOf(result);
  if (values.length > 1) return t('siblings', { count: values.length, values: valuesText(values) });
  const value = result.value === undefined ? values[0] : result.value;
  return value === undefined ? '' : valueText(value);
}

/** Results beside the values: a status, a fencing token, how many replicas have the write. */
export function resultNotes({ applied, status, token, replicas, conflicts }: Result): string[] {
  return [
    applied === false ? t('notApplied') : '',
    status === undefined ? '' : `HTTP ${status}`,
    token === undefined ? '' : t('token', { token }),
    replicas === undefined ? '' : t('replicas', { count: replicas }),
    conflicts === undefined || conflicts.length === 0
      ? ''
      : t('conflicts', { revisions: formatList(conflicts, 'commas') }),
  ].filter((note) => note !== '');
}

/** The answer to an operation: its result, or the literal error of the real client. */
export function answerText(operation: OperationRecord): string {
  if (operation.returned === null) return outcomeName('pending');
  return detailOf(operation);
}

/** The outcome of an operation with its result or literal error: `failed, context deadline exceeded`. */
export function outcomeText(operation: OperationRecord): string {
  const { kind } = outcomeOf(operation);
  const short = outcomeName(kind);
  const detail = kind === 'not-applied' ? '' : detailOf(operation);
  return detail === '' ? short : `${short}, ${detail}`;
}

function detailOf(operation: OperationRecord): string {
  const answer =
    operation.kind === 'reserve' && parseKey(operation.key) !== null ? answerTo(operation) : null;
  return answer === 'yours' || answer === 'taken'
    ? t(`stroke.${answer}`)
    : (operation.error ?? resultText(operation.result));
}
