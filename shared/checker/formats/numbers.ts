import { endOfString } from './strings.ts';

/** More digits than a number can hold (2^53 has 16), or an exponent that may be out of range. */
const LONG = /[\d.]{16}|\d[eE][+-]?\d{3}/;

/**
 * JSON in which every number that would lose digits when it is read, as whole numbers beyond 2^53 do, is a text of its
 * digits instead: two values stay two. The text ends in N, as EDN writes such numbers, so that it equals no other text.
 */
export function withLongNumbersAsTexts(json: string): string {
  if (!LONG.test(json)) return json;
  const tokens = /"|-?\d+(?:\.\d+)?(?:[eE][+-]?\d+)?/g;
  let result = '';
  let copied = 0;
  for (let match = tokens.exec(json); match !== null; match = tokens.exec(json)) {
    const { 0: token, index } = match;
    if (token === '"') {
      const end = endOfString(json, index);
      if (end < 0) break;
      tokens.lastIndex = end;
    } else if (!isExact(token)) {
      result += `${json.slice(copied, index)}"${longNumber(token)}"`;
      copied = tokens.lastIndex;
    }
  }
  return result + json.slice(copied);
}

/** The text that stands for a number that cannot be held exactly. */
export function longNumber(digits: string): string {
  return `${digits}N`;
}

/** True for a text that `longNumber` made. */
export function isLongNumber(text: unknown): boolean {
  return typeof text === 'string' && /^-?\d[\d.eE+-]*N$/.test(text);
}

/** Any 15 digits come back as they were. */
const SHORT = /^-?[\d.]{1,15}$/;

/** True if a number, read and written again, has the digits that it had. */
export function isExact(digits: string): boolean {
  return SHORT.test(digits) || significant(digits) === significant(String(Number(digits)));
}

function significant(digits: string): string {
  const [mantissa = ''] = digits.split(/e/i, 1);
  return /[1-9](?:\d*[1-9])?/.exec(mantissa.replace('.', ''))?.[0] ?? '';
}
