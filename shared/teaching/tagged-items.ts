/* An item with a tag, such as `apples #2`. Replaying the adds and removes of such items makes an observed-remove set. */

export function withTag(item: string, tag: number): string {
  return `${item} #${tag}`;
}

/** Null unless the value is this item with a tag. */
export function tagOf(item: string, value: unknown): number | null {
  const [, name, tag] = (typeof value === 'string' && /^(.*) #(\d{1,9})$/.exec(value)) || [];
  return name === item ? Number(tag) : null;
}
