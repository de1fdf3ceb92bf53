import type { Result, StoredValue } from '../sim/operation.ts';

/** The values in a reply: several if a read found siblings, none if the reply has no value. */
export function valuesOf(result: Result | null): readonly StoredValue[] {
  return result?.values ?? (result?.value === undefined ? [] : [result.value]);
}

/** A stored value as people read it: `red`, `apples, bread`, `nothing`. */
export function valueText(value: StoredValue | undefined): string {
  if (value === undefined || value === null) return 'nothing';
  if (value === '') return '""';
  if (typeof value === 'object') return value.length === 0 ? 'empty' : value.map(valueText).join(', ');
  return String(value);
}

/** Siblings side by side: `red | blue`. */
export function valuesText(values: readonly StoredValue[]): string {
  return values.length === 0 ? valueText(null) : values.map(valueText).join(' | ');
}
