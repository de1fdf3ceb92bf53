import { endOfString } from './strings.ts';

/** A pre-filter for text that may hold a long number (2^53 has 16 digits) or a huge exponent. `isExact` decides. */
const LONG = /[\d.]{16}|\d[eE][+-]?\d{3}/;

/**
 * Quotes every JSON number that would lose digits when parsed, such as integers beyond 2^53, so that distinct
 * values stay distinct. The string ends in N, like EDN's big integers, to set it apart from ordinary strings.
 */
export function quoteLongNumbers(json: string): string {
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

/** The string that represents a number that would lose digits in a double. */
export function longNumber(digits: string): string {
  return `${digits}N`;
}

/** True for a string of the form that `longNumber` makes. */
export function isLongNumber(text: unknown): boolean {
  return typeof text === 'string' && /^-?\d[\d.eE+-]*N$/.test(text);
}

/** Up to 15 digits always survive a round trip through a double. */
const SHORT = /^-?[\d.]{1,15}$/;

/** True if the number survives a round trip through a double. */
export function isExact(digits: string): boolean {
  return SHORT.test(digits) || significant(digits) === significant(String(Number(digits)));
}

/** The digits without sign, point, exponent, or leading and trailing zeros: `-0.0120e5` gives `12`. */
function significant(digits: string): string {
  const [mantissa = ''] = digits.split(/e/i, 1);
  return /[1-9](?:\d*[1-9])?/.exec(mantissa.replace('.', ''))?.[0] ?? '';
}
