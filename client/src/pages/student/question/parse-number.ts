import { asciiDigits } from '#shared/base/digits.ts';

/** Digits, with or without separators of thousands (also Indian lakhs); decimals that are all zero; a unit. */
const WHOLE_NUMBER =
  /^\+?(?<digits>[1-9]\d{0,2}(?:[\s.,'’٬，]\d{2,3})*[\s.,'’٬，]\d{3}|\d+)(?:[.,٫．，。]0*)?\s*(?<unit>[\p{L}%％٪][^\d]*)?$/u;
/** These look like a unit but change the number. */
const MULTIPLIER = /^(k|hundred|thousand|million)\b/i;

/** A whole number as people type it, in any script: `5,0`, `５`, `٥`, `5 s`, `1 000`. Null for anything else. */
export function parseWholeNumber(typed: string): number | null {
  // Right-to-left keyboards add invisible direction marks.
  const text = asciiDigits(typed.replace(/\p{Cf}/gu, ''));
  const { digits, unit = '' } = WHOLE_NUMBER.exec(text.trim())?.groups ?? {};
  return digits === undefined || MULTIPLIER.test(unit) ? null : Number(digits.replace(/\D/g, ''));
}
