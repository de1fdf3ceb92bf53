import type { Value } from '#shared/sim/operation.ts';

/** Typed text as a stored value: a whole number if it is exactly how that number is written. */
export function parseValue(text: string): Value {
  const number = Number(text);
  return Number.isSafeInteger(number) && String(number) === text ? number : text;
}

/** An optional text is left out of the lesson while it is empty. */
export function unlessEmpty(text: string): string | undefined {
  return text === '' ? undefined : text;
}

export type Option<T> = readonly [value: T, label: string];

/** Options that are their own labels. */
export function plainOptions<T extends string | number | boolean>(values: readonly T[]): Option<T>[] {
  return values.map((value) => [value, String(value)]);
}

export function labelledOptions<T extends string>(
  values: readonly T[],
  label: (value: T) => string,
): Option<T>[] {
  return values.map((value) => [value, label(value)]);
}
