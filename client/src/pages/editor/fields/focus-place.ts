/** Moves the cursor to the field for a place in the lesson, or else to the part of the form with the problem. */
export function focusPlace(place: string): void {
  const marked = [...document.querySelectorAll<HTMLElement>('[data-place]')];
  const part =
    marked.find(({ dataset }) => dataset['place'] === place) ?? document.querySelector('[data-problem]');
  if (part === null) return;
  for (const fold of [part.closest('details'), part.querySelector(':scope > details')])
    if (fold instanceof HTMLDetailsElement) fold.open = true;
  part.scrollIntoView({ block: 'center' });
  part.querySelector<HTMLElement>('input, select, textarea, summary')?.focus({ preventScroll: true });
}
