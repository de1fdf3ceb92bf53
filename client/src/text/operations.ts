import type {
  OperationKind,
  OperationRecord,
  OperationRequest,
  Options,
  OptionValue,
  Result,
  Stored,
} from '../../../shared/sim/operation.ts';

/** The word on the button of each operation. */
export const operationWords: Readonly<Record<OperationKind, string>> = {
  read: 'Read',
  write: 'Write',
  delete: 'Delete',
  add: 'Add',
  remove: 'Remove',
  cas: 'Compare and set',
  increment: 'Increment',
  append: 'Append',
  sync: 'Sync',
  create: 'Create',
  watch: 'Watch',
  lock: 'Lock',
  unlock: 'Unlock',
  transfer: 'Transfer',
  post: 'Post',
  like: 'Like',
  reserve: 'Reserve',
  checkout: 'Buy',
  send: 'Send',
  join: 'Join',
  leave: 'Leave',
  lead: 'Lead',
  reshard: 'Move a slot',
};

export const optionWords = { absent: 'not given' } as const;

/** How an operation ended, in Jepsen's classes; `open`: nothing has come back yet. */
export type Standing = OperationRecord['class'] | 'open';

export function standingOf(operation: OperationRecord): Standing {
  return operation.returned === null ? 'open' : operation.class;
}

/** How an operation ended, in the same words on every screen. `full`: for a legend, which has room. */
export const outcomeWords: Readonly<
  Record<Standing, { readonly word: string; readonly full: string; readonly text: string }>
> = {
  ok: { word: 'ok', full: 'ok', text: 'It definitely took effect.' },
  fail: { word: 'fail', full: 'fail', text: 'It definitely did not take effect.' },
  info: {
    word: 'info',
    full: 'info: outcome unknown',
    text: 'Outcome unknown: it may have taken effect, may do so later, or may never.',
  },
  open: { word: 'pending', full: 'pending', text: 'No response yet.' },
};

/** A stored value as people read it: `red`, `apples, bread`, `nothing`. */
export function valueText(value: Stored | undefined): string {
  if (value === undefined || value === null) return 'nothing';
  if (value === '') return '""';
  if (typeof value === 'object') return value.length === 0 ? 'empty' : value.map(valueText).join(', ');
  return String(value);
}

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
  const { kind, key, to } = operation;
  const hasValue = operation.value !== undefined && operation.value !== null;
  const value = hasValue ? valueText(operation.value) : '';
  switch (kind) {
    case 'write':
      return `write ${key} = ${valueText(operation.value)}`;
    case 'add':
      return `add ${value} to ${key}`;
    case 'remove':
      return `remove ${value} from ${key}`;
    case 'cas':
      return `set ${key} from ${valueText(operation.expected)} to ${valueText(operation.value)}`;
    case 'increment':
      return hasValue ? `increment ${key} by ${value}` : `increment ${key}`;
    case 'append':
      return `append ${value} to ${key}`;
    case 'transfer':
      return `transfer ${value} from ${key} to ${to ?? 'nobody'}`;
    case 'like':
      return `${key} + 1`;
    case 'post':
    case 'send':
      return `${kind} ${value} to ${key}`;
    case 'reserve':
      return hasValue ? `reserve ${key} for ${value}` : `reserve ${key}`;
    case 'checkout':
      return hasValue ? `buy ${value} of ${key}` : `buy ${key}`;
    case 'join':
      return `${key} joins`;
    case 'leave':
      return `${key} leaves`;
    case 'lead':
      return `${key} leads`;
    case 'reshard':
      return `move the slot of ${key} to ${to ?? ''}`;
    case 'read':
    case 'delete':
    case 'sync':
    case 'create':
    case 'watch':
    case 'lock':
    case 'unlock':
      return hasValue ? `${kind} ${key} = ${value}` : `${kind} ${key}`;
  }
}

/** A result as people read it; empty where success says it all. */
export function resultText(result: Result | null): string {
  if (result === null) return '';
  return [valuesText(result), ...resultNotes(result)].filter((part) => part !== '').join('; ');
}

function valuesText({ value, values }: Result): string {
  if (values !== undefined && values.length > 1) {
    return `${values.length} siblings: ${values.map(valueText).join(' | ')}`;
  }
  if (value !== undefined) return valueText(value);
  return values?.[0] === undefined ? '' : valueText(values[0]);
}

/** Results beside the values: a status, a fencing token, how many replicas have the write. */
export function resultNotes({ applied, status, token, replicas, conflicts }: Result): string[] {
  return [
    applied === false ? 'not applied: the current value didn’t match' : '',
    status === undefined ? '' : `HTTP ${status}`,
    token === undefined ? '' : `token ${token}`,
    replicas === undefined ? '' : `on ${replicas} ${replicas === 1 ? 'replica' : 'replicas'} in time`,
    conflicts === undefined || conflicts.length === 0 ? '' : `conflicts: ${conflicts.join(', ')}`,
  ].filter((note) => note !== '');
}

/** The answer to an operation: its result, or the literal error of the real client. */
export function answerText(operation: OperationRecord): string {
  if (operation.returned === null) return outcomeWords.open.word;
  return operation.error ?? resultText(operation.result);
}
