import type { BaseIssue } from 'valibot';
import { keysOf } from '#shared/base/table.ts';
import type { ProblemCode } from './problem-code.ts';

/** A schema's complaint about a value that a person wrote, as `steps[3].node: must be …`. */
export function explain(issue: BaseIssue<unknown>): string {
  const [path, problem] = describeIssue(issue);
  return path === '' ? `the script ${problem}` : `${path}: ${problem}`;
}

/** The same in parts. The path is empty if the whole value is wrong. */
export function describeIssue(
  issue: BaseIssue<unknown>,
): [path: string, problem: string, detail?: ProblemCode] {
  const { path, last } = innermost(issue);
  return [path, reason(last), codeOf(last)];
}

function codeOf({ type, input, requirement: bound }: BaseIssue<unknown>): ProblemCode | undefined {
  if (typeof bound !== 'number') return undefined;
  if (typeof input === 'string') {
    if (type === 'min_length' && input === '') return { code: 'empty' };
    if (type === 'max_length') return { code: 'too-long', length: input.length, max: bound };
  } else if (typeof input === 'number') {
    if (type === 'min_value') return { code: 'too-small', value: input, min: bound };
    if (type === 'max_value') return { code: 'too-large', value: input, max: bound };
  } else if (Array.isArray(input) && type === 'min_length' && input.length === 0) {
    return { code: 'empty-list' };
  }
  return undefined;
}

/** The wrong item of a list, which says more than the list, where the list is none of what may stand there. */
function innermost(issue: BaseIssue<unknown>): { readonly path: string; readonly last: BaseIssue<unknown> } {
  const keys = (issue.path ?? []).map(({ key }) => key);
  const inner = issue.type === 'union' ? issue.issues?.find(({ path }) => path !== undefined) : undefined;
  if (inner === undefined) return { path: writePath(keys), last: issue };
  return { path: writePath([...keys, ...(inner.path ?? []).map(({ key }) => key)]), last: inner };
}

/** Why a text is no JSON, with the line where that was noticed if the parser tells the place. */
export function explainSyntax(error: unknown, text: string): string {
  if (text.startsWith('{"chain":')) return 'it is a recording: play it with `replay`';
  // The parser may quote several lines of the text.
  const message = error instanceof Error ? error.message.replace(/\s+/g, ' ') : 'unreadable';
  const place = /at position (\d+)/.exec(message)?.[1];
  const line = place === undefined ? '' : ` in line ${text.slice(0, Number(place)).split('\n').length}`;
  return `it is not JSON${line}: ${message}`;
}

/** Where a value has a member named like something that every object inherits, `__proto__` say; null: nowhere. */
export function findInheritedName(value: unknown, path: readonly unknown[] = []): string | null {
  if (typeof value !== 'object' || value === null) return null;
  for (const key of keysOf(value)) {
    const here = [...path, Array.isArray(value) ? Number(key) : key];
    if (key in Object.prototype) return writePath(here);
    const deeper = findInheritedName((value as Readonly<Record<string, unknown>>)[key], here);
    if (deeper !== null) return deeper;
  }
  return null;
}

function reason(issue: BaseIssue<unknown>): string {
  if (issue.kind === 'validation') {
    if (issue.type === 'min_length') return requirement(issue);
    // A whole list that is wrong is not told by the word for it.
    const isPlain = issue.received === 'Array' || issue.received === 'Object';
    return isPlain ? issue.message : `${requirement(issue)}, not ${shorten(issue.received)}`;
  }
  if (issue.type === 'strict_object' && issue.expected === 'never') return 'there is no such field';
  if (issue.received === 'undefined') return 'is missing';
  if (issue.type === 'custom' && issue.received === 'Object') return issue.message;
  const received = shorten(NAMES[issue.received] ?? issue.received);
  if (issue.type === 'variant' && typeof issue.input === 'string') {
    return `${received} is not one of ${words(issue.expected, ', ')}`;
  }
  if (issue.message.startsWith('must')) return `${issue.message}, not ${received}`;
  return `must be ${words(issue.expected, ' or ')}, not ${received}`;
}

/** The demand on a value beyond its type: in the schema's own words, where it has some. */
function requirement({ type, message, requirement: bound }: BaseIssue<unknown>): string {
  if (!message.startsWith('Invalid')) return message;
  const words: Readonly<Record<string, string>> = {
    safe_integer: `must be a whole number of at most ${Number.MAX_SAFE_INTEGER}`,
    min_value: `must be at least ${String(bound)}`,
    max_value: `must be at most ${String(bound)}`,
    min_length: bound === 1 ? 'must not be empty' : `must have a length of at least ${String(bound)}`,
    max_length: `must have a length of at most ${String(bound)}`,
  };
  return words[type] ?? message;
}

function shorten(text: string): string {
  return text.length > 60 ? `${text.slice(0, 60)}…` : text;
}

/** `("write" | "read")` as words. */
function words(expected: string | null, separator: string): string {
  return (expected ?? 'something else')
    .replace(/[()]/g, '')
    .split(' | ')
    .map((word) => NAMES[word] ?? word.replaceAll('"', ''))
    .join(separator);
}

const NAMES: Readonly<Record<string, string>> = {
  Object: 'an object',
  Array: 'a list',
  string: 'a string',
  number: 'a number',
  boolean: 'true or false',
};

function writePath(keys: readonly unknown[]): string {
  return keys.reduce<string>((path, key) => {
    if (typeof key === 'number') return `${path}[${key}]`;
    return path === '' ? String(key) : `${path}.${String(key)}`;
  }, '');
}
