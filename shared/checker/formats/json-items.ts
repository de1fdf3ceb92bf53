import { isDeeper, type Json } from '../../base/json.ts';
import { HistoryError } from '../history.ts';
import type { Fields } from './events.ts';
import { DEPTH_MAX, demandItems } from './limits.ts';
import { withLongNumbersAsTexts } from './numbers.ts';
import { endOfString } from './strings.ts';

/** An object of a file, and the line on which it begins. */
export type Item = { readonly line: number; readonly value: Fields };

/** The objects of a file with one a line, or else one after the other, or in one list. Throws HistoryError. */
export function readJson(text: string): Item[] {
  const isList = /^\s*\[/.test(text);
  const [first = ''] = text.trimStart().split('\n', 1);
  if (isList || !isWhole(first))
    return pieces(text, isList ? 1 : 0).map(({ line, piece }) => itemOf(piece, line));
  const items: Item[] = [];
  let line = 0;
  const rows = text.trimEnd().split('\n');
  demandItems(rows.length);
  for (const raw of rows) {
    line++;
    if (raw.trim() !== '') items.push(itemOf(raw, line));
  }
  return items;
}

/** False for the first line of an object that goes over several. */
function isWhole(line: string): boolean {
  const trimmed = line.trimEnd();
  return trimmed.length > 1 && !/[{[,]$/.test(trimmed);
}

function itemOf(json: string, line: number): Item {
  let value: Json;
  try {
    value = JSON.parse(withLongNumbersAsTexts(json)) as Json;
  } catch {
    throw new HistoryError(line, 'is not JSON');
  }
  if (typeof value !== 'object' || value === null || Array.isArray(value)) {
    throw new HistoryError(line, 'is not a JSON object');
  }
  if (isDeeper(value, DEPTH_MAX))
    throw new HistoryError(line, `is nested more than ${DEPTH_MAX} levels deep`);
  return { line, value: value as Fields };
}

/** The objects at a depth as they are written, with the lines on which they begin. */
function pieces(text: string, depthOfItems: number): { readonly line: number; readonly piece: string }[] {
  const found: { line: number; piece: string }[] = [];
  let [line, depth, start, end, begun] = [1, 0, 0, 0, 1];
  // Strings, brackets and line ends are all that it takes to find where an object ends.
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
        [start, begun] = [index, line];
      }
      depth++;
    } else if (token === '}' || token === ']') {
      depth--;
      if (depth === depthOfItems) {
        end = index + 1;
        found.push({ line: begun, piece: text.slice(start, end) });
        demandItems(found.length);
      }
    } else line++;
  }
  if (depth !== 0 || !/^[\s,\]]*$/.test(text.slice(end)))
    throw new HistoryError(line, 'is not JSON: something is missing');
  return found;
}
