/* One value that the reader refuses would cost the whole class at the next restart, so every write is checked first. */
import * as v from 'valibot';
import type { Delta } from '#shared/base/delta.ts';
import { Version5 } from './file-versions.ts';

const Parts = v.partial(Version5);

/** Throws if the reader would refuse these parts of a classroom file. The message has no value, which could be a name. */
export function assertReadable(parts: object): void {
  const { issues } = v.safeParse(Parts, JSON.parse(JSON.stringify(parts)), { abortEarly: true });
  if (issues === undefined) return;
  const [issue] = issues;
  throw new Error(
    `the change was not stored, because the class could not be read back: ${v.getDotPath(issue)} fails the check "${issue.type}"`,
  );
}

/** The fields that `delta` has changed. A list has only its changed items, so a vote costs no check of earlier questions. */
export function changedPartsOf(content: Version5, delta: Delta): object {
  if (delta.is !== 'members') return {};
  const parts = Object.entries(delta.change ?? {}).map(([field, change]) => {
    const value: unknown = content[field as keyof Version5];
    if (change.is !== 'items' || !Array.isArray(value)) return [field, value] as const;
    const changed = (change.change ?? []).map(([index]): unknown => value[index]);
    return [field, [...changed, ...(change.tail ?? [])]] as const;
  });
  return { ...delta.set, ...Object.fromEntries(parts) };
}
