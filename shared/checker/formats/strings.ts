/**
 * The position after the quote that closes the JSON or EDN string opening at `start`, or -1 if there is none. This is a
 * loop because a regular expression backtracks on an unterminated string or runs out of stack on a long one.
 */
export function endOfString(text: string, start: number): number {
  for (let at = start + 1; at < text.length; at++) {
    const character = text[at];
    if (character === '"') return at + 1;
    if (character === '\\') at++;
  }
  return -1;
}
