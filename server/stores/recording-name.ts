/** Whether a string is a valid recording ID. */
export function isId(id: string): boolean {
  return /^[A-Za-z0-9-]{1,64}$/.test(id);
}

/** IDs come from URLs, so they are validated to prevent path traversal. */
export function checkedId(id: string): string {
  if (!isId(id)) throw new RangeError('invalid recording ID');
  return id;
}
