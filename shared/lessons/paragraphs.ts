/** Joins the paragraphs of an explanation as a lesson file has them, with a blank line between. */
export function paragraphs(...texts: readonly string[]): string {
  return texts.join('\n\n');
}
