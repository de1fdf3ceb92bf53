import { asciiDigits } from '#shared/base/digits.ts';
import { parseDecimal } from './decimal.ts';

/** Digits with separators of thousands (also Indian lakhs), or without; then decimals that are all zero. */
const WHOLE_NUMBER =
  /^\+?(?<digits>[1-9]\d{0,2}(?:[\s.,'’٬，]\d{2,3})*[\s.,'’٬，]\d{3}|\d+)(?:[.,٫．，。]0*)?$/u;

/**
 * Reads a question's number as people type it, in any script: `5,0`, `５`, `٥`, `1 000`, `0,5`. It may end in the
 * question's own unit. Null for a negative number, and for any other word, which may be a multiplier such as `mil`.
 */
export function parseTypedNumber(typed: string, unit = ''): number | null {
  // Right-to-left keyboards add invisible direction marks.
  const text = asciiDigits(typed.replace(/\p{Cf}/gu, '')).trim();
  const hasUnit = unit !== '' && text.toLowerCase().endsWith(unit.toLowerCase());
  const bare = hasUnit ? text.slice(0, -unit.length).trim() : text;
  const digits = WHOLE_NUMBER.exec(bare)?.groups?.['digits'];
  if (digits !== undefined) return Number(digits.replace(/\D/g, ''));
  // Only these characters, because `parseDecimal` would read `5²` as 52.
  return /^[\d.,٫．，]+$/u.test(bare) ? parseDecimal(bare) : null;
}

/** Like `parseTypedNumber`, but null for a fraction. */
export function parseWholeNumber(typed: string, unit = ''): number | null {
  const number = parseTypedNumber(typed, unit);
  return Number.isInteger(number) ? number : null;
}

/** A number as a field's text, which reads back as the same number. `1.125` would be taken for a thousand. */
export function typedFormOf(number: number): string {
  const text = String(number);
  return parseTypedNumber(text) === number ? text : `${text}0`;
}
