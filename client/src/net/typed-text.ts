import { askBeforeReload } from './outdated.ts';

type TextField = HTMLInputElement | HTMLTextAreaElement;

/** Keeps an upgrade from reloading the page while it shows text that somebody has typed. Returns how to stop. */
export function protectTypedText(): () => void {
  let edited: TextField[] = [];
  const hasText = (field: TextField): boolean => field.isConnected && field.value.trim() !== '';
  const onInput = (event: Event): void => {
    // Only typing and pasting fire an `InputEvent`. A tick or a slider fires a plain event.
    if (!(event instanceof InputEvent)) return;
    const { target } = event;
    if (target instanceof HTMLInputElement || target instanceof HTMLTextAreaElement)
      edited = [...edited.filter((field) => field !== target && hasText(field)), target];
  };
  document.addEventListener('input', onInput, true);
  const stopAsking = askBeforeReload(() => edited.some(hasText));
  return () => {
    document.removeEventListener('input', onInput, true);
    stopAsking();
  };
}
