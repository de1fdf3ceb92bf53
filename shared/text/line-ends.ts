/** Text from Windows, a word processor or a slide program ends its lines with characters that browsers do not break at. */
export function withPlainLineEnds(text: string): string {
  return text.replace(/\r\n?|[\v\u2028\u2029]/g, '\n');
}

export function hasSeveralLines(text: string): boolean {
  return withPlainLineEnds(text).includes('\n');
}
