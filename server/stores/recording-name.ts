/** Whether a text can be the id of a recording. */
export function isId(id: string): boolean {
  return /^[A-Za-z0-9-]{1,64}$/.test(id);
}

/** An id comes from an address that anybody can type: it must not be able to name another place. */
export function checkedId(id: string): string {
  if (!isId(id)) throw new RangeError('invalid recording ID');
  return id;
}
