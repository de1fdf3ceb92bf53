/** Moves the cursor to the field for a place in the lesson, or else to the part of the form with the problem. */
export function focusPlace(place: string): void {
  const marked = [...document.querySelectorAll<HTMLElement>('[data-place]')];
  const part =
    marked.find(({ dataset }) => dataset['place'] === place) ?? document.querySelector('[data-problem]');
  if (part === null) return;
  bringIntoView(part);
  const control =
    part.querySelector<HTMLElement>('input, select, textarea, summary') ?? part.querySelector('button');
  control?.focus({ preventScroll: true });
}

/** Scrolls to the innermost part of the forms that has a place, and outlines it. The focus stays, so that keys still undo. */
export function revealPlace(place: string): void {
  document.querySelector('[data-revealed]')?.removeAttribute('data-revealed');
  const placeOf = ({ dataset }: HTMLElement): string => dataset['place'] ?? '';
  const contains = (outer: string): boolean =>
    place === outer || place.startsWith(`${outer}.`) || place.startsWith(`${outer}[`);
  const [part] = [...document.querySelectorAll<HTMLElement>('[data-place]')]
    .filter((element) => contains(placeOf(element)))
    .sort((a, b) => placeOf(b).length - placeOf(a).length);
  if (part === undefined) return;
  bringIntoView(part);
  part.setAttribute('data-revealed', '');
}

function bringIntoView(part: Element): void {
  for (const fold of [part.closest('details'), part.querySelector(':scope > details')])
    if (fold instanceof HTMLDetailsElement) fold.open = true;
  // Centring a tall part would push its beginning out of view.
  const isTall = part.getBoundingClientRect().height > innerHeight / 2;
  part.scrollIntoView({ block: isTall ? 'start' : 'center' });
}
