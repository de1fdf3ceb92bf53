/** The colour of the choice at this index, the same on the wall and on phones. */
export function choiceColour(index: number): string {
  return `var(--choice-${index + 1})`;
}
