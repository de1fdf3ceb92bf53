import { isDeeper, type Json } from '#shared/base/json.ts';
import { keysOf } from '#shared/base/table.ts';
import { HistoryError } from '../history.ts';
import type { Fields } from './history-event.ts';
import { DEPTH_MAX, checkItemCount } from './limits.ts';
import { quoteLongNumbers } from './numbers.ts';
import { endOfString } from './strings.ts';

/** A parsed object, and the line on which it begins. */
export type Item = { readonly line: number; readonly value: Fields };

/** Reads JSON Lines, concatenated multi-line objects, or one array of objects. Throws HistoryError. */
export function readJson(text: string): Item[] {
  const isList = /^\s*\[/.test(text);
  const [first = ''] = text.trimStart().split('\n', 1);
  if (isList || !isCompleteLine(first))
    return splitObjects(text, isList ? 1 : 0).map(({ line, piece }) => itemOf(piece, line));
  const items: Item[] = [];
  let line = 0;
  const rows = text.trimEnd().split('\n');
  checkItemCount(rows.length);
  for (const raw of rows) {
    line++;
    if (raw.trim() !== '') items.push(itemOf(raw, line));
  }
  return items;
}

/** A guess: a line that is one character, or ends in an opening bracket or a comma, starts a multi-line object. */
function isCompleteLine(line: string): boolean {
  const trimmed = line.trimEnd();
  return trimmed.length > 1 && !/[{[,]$/.test(trimmed);
}

function itemOf(json: string, line: number): Item {
  let value: Json;
  try {
    value = JSON.parse(quoteLongNumbers(json)) as Json;
  } catch {
    throw new HistoryError(line, 'is not JSON');
  }
  if (typeof value !== 'object' || value === null || Array.isArray(value)) {
    throw new HistoryError(line, 'is not a JSON object');
  }
  if (isDeeper(value, DEPTH_MAX))
    throw new HistoryError(line, `is nested more than ${DEPTH_MAX} levels deep`);
  // `JSON.parse` silently keeps the last of two fields with one name.
  if (fieldsWritten(json) > fieldsIn(value))
    throw new HistoryError(line, 'has two fields with the same name');
  return { line, value: value as Fields };
}

/** In valid JSON, each colon outside a string follows the name of a field. */
function fieldsWritten(json: string): number {
  let count = 0;
  for (let position = 0; position < json.length; position++) {
    if (json[position] === '"') position = endOfString(json, position) - 1;
    else if (json[position] === ':') count++;
  }
  return count;
}

function fieldsIn(value: Json | undefined): number {
  if (typeof value !== 'object' || value === null) return 0;
  if (Array.isArray(value))
    return (value as readonly Json[]).reduce((count: number, item) => count + fieldsIn(item), 0);
  const fields = value as Fields;
  return keysOf(fields).reduce((count, name) => count + 1 + fieldsIn(fields[name]), 0);
}

/**
 * Splits the text into the source of each object, with the line on which it begins, which `JSON.parse` would not
 * report. `depthOfItems` is 1 if the objects are inside an array, and 0 otherwise.
 */
function splitObjects(
  text: string,
  depthOfItems: number,
): { readonly line: number; readonly piece: string }[] {
  const found: { line: number; piece: string }[] = [];
  let [line, depth, start, end, startLine] = [1, 0, 0, 0, 1];
  // Strings, brackets and newlines are enough to find where an object ends.
  const tokens = /["[\]{}\n]/g;
  for (let match = tokens.exec(text); match !== null; match = tokens.exec(text)) {
    const { 0: token, index } = match;
    if (token === '"') {
      const after = endOfString(text, index);
      if (after < 0 || text.slice(index, after).includes('\n'))
        throw new HistoryError(line, 'is not JSON: a string has no closing quote');
      tokens.lastIndex = after;
    } else if (token === '{' || token === '[') {
      if (depth === depthOfItems) {
        if (!/^[\s,[]*$/.test(text.slice(end, index))) throw new HistoryError(line, 'is not JSON');
        [start, startLine] = [index, line];
      }
      depth++;
    } else if (token === '}' || token === ']') {
      depth--;
      if (depth === depthOfItems) {
        end = index + 1;
        found.push({ line: startLine, piece: text.slice(start, end) });
        checkItemCount(found.length);
      }
    } else line++;
  }
  if (depth !== 0 || !/^[\s,\]]*$/.test(text.slice(end)))
    throw new HistoryError(line, 'is not JSON: something is missing');
  return found;
}
