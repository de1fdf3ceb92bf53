import { asciiDigits } from '#shared/base/digits.ts';

/**
 * Reads a typed number with a decimal point or a decimal comma. Null if it is not a number, or if it has the form
 * `1,500`, which means different numbers in different countries.
 */
export function parseDecimal(text: string): number | null {
  const typed = asciiDigits(text.normalize('NFKC')).replace('٫', '.').trim().replace('−', '-');
  if (!/^[-+]?(?:\d+(?:[.,]\d*)?|[.,]\d+)$/.test(typed) || /^[-+]?[1-9]\d{0,2},\d{3}$/.test(typed))
    return null;
  const number = Number(typed.replace(',', '.'));
  return Number.isFinite(number) ? number : null;
}
