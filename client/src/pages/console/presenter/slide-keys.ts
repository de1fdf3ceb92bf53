import type { LessonControls } from './lesson-controls.svelte.ts';

/** Clickers send PageDown and PageUp, or one pair of arrow keys. */
const MOVES: Readonly<Record<string, 'next' | 'back' | 'playAgain' | undefined>> = {
  PageDown: 'next',
  PageUp: 'back',
  ArrowRight: 'next',
  ArrowLeft: 'back',
  ArrowDown: 'next',
  ArrowUp: 'back',
  r: 'playAgain',
  R: 'playAgain',
};
const FIELDS = 'input, textarea, select, [contenteditable]';

/** Navigates the lesson by keyboard or clicker. Up and Down still scroll the page or a `data-scrolls` element. */
export function pressSlideKey(
  event: KeyboardEvent,
  controls: Pick<LessonControls, 'next' | 'back' | 'playAgain'>,
  pageScrolls: boolean,
): void {
  const target = event.target instanceof Element ? event.target : null;
  // A held Enter key would click the focused button over and over.
  if (event.key === 'Enter' && event.repeat && target?.closest('button')) event.preventDefault();
  const move = MOVES[event.key];
  if (move === undefined || event.defaultPrevented) return;
  if (event.ctrlKey || event.metaKey || event.altKey || event.shiftKey) return;
  if (target?.closest(FIELDS) || document.querySelector('dialog[open]') !== null) return;
  const isVertical = event.key === 'ArrowDown' || event.key === 'ArrowUp';
  if (isVertical && (pageScrolls || target?.closest('[data-scrolls]'))) return;
  event.preventDefault();
  if (!event.repeat) controls[move]();
}
