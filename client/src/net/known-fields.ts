import * as v from 'valibot';

export type Parsed<T> =
  | { readonly ok: true; readonly value: T }
  | { readonly ok: false; readonly message: string };

/**
 * Validates what the server has sent, and ignores fields that this page does not know. The schemas themselves stay
 * strict, because the server shares parts of them with requests, and tests use them to find leaked fields.
 */
export function parseKnownFields<T>(schema: v.GenericSchema<unknown, T>, input: unknown): Parsed<T> {
  const { issues = [], output } = v.safeParse(schema, input);
  const violation = issues.find((issue) => !isUnknownField(issue));
  return violation === undefined
    ? { ok: true, value: output as T }
    : { ok: false, message: violation.message };
}

function isUnknownField(issue: v.BaseIssue<unknown>): boolean {
  if (issue.type === 'strict_object') return issue.expected === 'never';
  // A union reports the issues of all its options together, so one that fits cannot be told from the others.
  return issue.issues?.some(isUnknownField) ?? false;
}
