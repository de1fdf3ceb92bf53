/** In order of preference. While a screen is loading there is none, and the focus waits for it. */
const HEADINGS = ['dialog[open] :is(h1, h2)', 'main :is(h1, h2)', 'main'];

/**
 * Moves the focus to the screen's heading when the focused element is removed, hidden or disabled. Otherwise Tab would
 * continue from where that element was, and could skip the new task. Returns a function that stops it.
 */
export function keepFocus(): () => void {
  let focused: HTMLElement | null = null;
  /** A control that may be disabled only for a moment. It gets the focus back, unless that has moved on. */
  let interrupted: HTMLElement | null = null;
  let timer: ReturnType<typeof setTimeout> | undefined;

  function onfocusin({ target }: FocusEvent): void {
    focused = target instanceof HTMLElement ? target : null;
    interrupted = null;
  }

  function check(): void {
    timer = undefined;
    // A frame must not take the focus from the page around it.
    if (focused === null || !document.hasFocus()) return;
    if (!isUsable(focused)) {
      const lost = interrupted ?? focused;
      focusHeading();
      interrupted = lost.isConnected ? lost : null;
    } else if (document.activeElement === document.body) {
      // The user has clicked beside it.
      focused = interrupted = null;
    } else if (interrupted !== null && isUsable(interrupted)) {
      interrupted.focus({ preventScroll: true });
    }
  }

  /** Waits until the new screen is drawn, and has had its own chance to place the focus. */
  function schedule(): void {
    if (focused !== null) timer ??= setTimeout(check);
  }

  const observer = new MutationObserver(schedule);
  observer.observe(document.body, {
    subtree: true,
    childList: true,
    attributeFilter: ['disabled', 'hidden'],
  });
  document.addEventListener('focusin', onfocusin);
  document.addEventListener('focusout', schedule);
  window.addEventListener('focus', schedule);
  return () => {
    clearTimeout(timer);
    observer.disconnect();
    document.removeEventListener('focusin', onfocusin);
    document.removeEventListener('focusout', schedule);
    window.removeEventListener('focus', schedule);
  };
}

function isUsable(element: HTMLElement): boolean {
  return element.isConnected && element.closest('[hidden], :disabled, dialog:not([open])') === null;
}

function focusHeading(): void {
  const candidates = HEADINGS.flatMap((selector) => [...document.querySelectorAll<HTMLElement>(selector)]);
  for (const heading of candidates.filter(isUsable)) {
    if (!heading.hasAttribute('tabindex')) heading.tabIndex = -1;
    heading.focus({ preventScroll: true });
    if (document.activeElement === heading) return;
  }
}
