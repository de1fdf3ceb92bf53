import type { Json } from '#shared/base/json.ts';
import { keysOf, lookUp } from '#shared/base/table.ts';
import { HistoryError, type HistoryLine, type Label } from '../history.ts';
import type { NumberedLine } from '../prepare.ts';
import { isLongNumber } from './numbers.ts';
import type { Fields } from './history-event.ts';

const FIELDS: readonly string[] = [
  ...['client', 'op', 'key', 'value', 'out', 'call', 'ret', 'status'],
  ...['order', 'version', 'siblings', 'judged'],
];

/** Validates the objects of a file in our own history format. Throws HistoryError. */
export function parseNativeLines(
  items: readonly { readonly at: number; readonly fields: Fields }[],
): NumberedLine[] {
  const lines = items.map(({ at, fields }) => ({ at, line: parseNativeLine(fields, at) }));
  const keyedOps = new Set(lines.flatMap(({ line }) => (line.key === null ? [] : line.op)));
  // A read of a bank's balances has no key, even beside reads of other data types.
  const isBalances = (out: Json = null): boolean =>
    typeof out === 'object' && out !== null && !Array.isArray(out);
  const keyless = items.find(
    ({ fields }) => fields.key === undefined && keyedOps.has(fields.op as string) && !isBalances(fields.out),
  );
  if (keyless !== undefined)
    throw new HistoryError(keyless.at, 'key is missing, although other lines with this op have one');
  return lines;
}

/**
 * Validates one parsed JSON object in our own history format (docs/reference/formats.md). `HistoryLine` explains the
 * fields, and `at` is the line or item number for errors. Throws HistoryError, also for unknown fields.
 */
function parseNativeLine(fields: Fields, at: number): HistoryLine {
  const unknownField = keysOf(fields).find((name) => !FIELDS.includes(name));
  if (unknownField !== undefined) {
    throw new HistoryError(at, `unknown field ${unknownField}; the fields are ${FIELDS.join(', ')}`);
  }
  const { op, order, version, siblings, judged } = fields;
  if (typeof op !== 'string') throw new HistoryError(at, 'op is missing: read, write, cas …');
  const call = timeOf(fields, 'call', at);
  if (call === null) throw new HistoryError(at, 'call is missing: the time of the call, a number');
  const ret = timeOf(fields, 'ret', at);
  if (ret !== null && ret < call) {
    throw new HistoryError(at, `returned at ${ret}, before its call at ${call}`);
  }
  const status = statusOf(fields.status, ret, at);
  if (status === 'ok' && fields.out === undefined && OPS_WITH_RESULT.includes(op)) {
    throw new HistoryError(at, `out is missing: what the ${op} returned`);
  }
  if (fields.value === undefined && status !== 'fail' && OPS_WITH_VALUE.includes(op)) {
    throw new HistoryError(at, `value is missing: the argument of the ${op}`);
  }
  if (ret === null && (fields.status ?? null) === null && (fields.out ?? null) !== null) {
    throw new HistoryError(at, 'has an out, but ret is missing: the time of the answer');
  }
  for (const name of ['siblings', 'judged'])
    if (typeof (fields[name] ?? false) !== 'boolean')
      throw new HistoryError(at, `${name} must be true or false`);
  if (order !== undefined && order !== null && typeof order !== 'number') {
    throw new HistoryError(at, 'order is not a number');
  }
  if (version !== undefined && version !== null && typeof version !== 'string') {
    throw new HistoryError(at, 'version is not a string');
  }
  return {
    client: labelOf(fields, 'client', at),
    op,
    key: labelOf(fields, 'key', at),
    value: fields.value ?? null,
    out: fields.out ?? null,
    call,
    ret: status === 'info' ? null : ret,
    status,
    ...(typeof order === 'number' ? { order } : {}),
    ...(typeof version === 'string' ? { version } : {}),
    ...(siblings === true ? { siblings } : {}),
    ...(judged === false ? { judged } : {}),
  };
}

const OPS_WITH_RESULT: readonly string[] = ['read', 'get', 'contains', 'txn'];
const OPS_WITH_VALUE: readonly string[] = ['write', 'put', 'append', 'remove', 'contains', 'reserve', 'hold'];

function labelOf(fields: Fields, name: string, at: number): Label {
  const label = fields[name] ?? null;
  if (label === null || typeof label === 'string' || typeof label === 'number') return label;
  throw new HistoryError(at, `${name} must be a string or a number`);
}

/** The largest signed and unsigned 64-bit integers, which harnesses use for a call that never returned. */
const NEVER: readonly string[] = ['9223372036854775807', '18446744073709551615'];

function timeOf(fields: Fields, name: 'call' | 'ret', at: number): number | null {
  const time = fields[name] ?? null;
  if (time === null || typeof time === 'number') return time;
  if (!isLongNumber(time)) throw new HistoryError(at, `${name} must be a number or null`);
  const digits = (time as string).slice(0, -1);
  if (name === 'ret' && NEVER.includes(digits))
    throw new HistoryError(
      at,
      `ret: ${digits} seems to mean that there was no answer: write "ret": null and "status": "unknown"`,
    );
  throw new HistoryError(
    at,
    `${name}: ${digits} has too many digits to compare exactly: use times relative to the start`,
  );
}

const STATUSES = { ok: 'ok', fail: 'fail', info: 'info', unknown: 'info' } as const;

function statusOf(status: Json | undefined, ret: number | null, at: number): HistoryLine['status'] {
  if (status === undefined || status === null) return ret === null ? 'info' : 'ok';
  const known = typeof status === 'string' ? lookUp<HistoryLine['status']>(STATUSES, status) : undefined;
  if (known === undefined)
    throw new HistoryError(at, `status must be ok, fail, info or unknown, not ${JSON.stringify(status)}`);
  if (known === 'ok' && ret === null) throw new HistoryError(at, 'status is ok, but ret is missing');
  return known;
}
