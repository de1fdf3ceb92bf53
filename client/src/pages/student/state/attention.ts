const VIBRATION_MS = [120, 60, 120];
/** A stutter and then a long buzz, like something that tears. */
const CUT_VIBRATION_MS = [40, 30, 40, 30, 40, 30, 500];

/** Brings the top of the page into view, from under any dialog. */
export function showTopOfPage(): void {
  for (const dialog of document.querySelectorAll<HTMLDialogElement>('dialog[open]')) dialog.close();
  document.documentElement.scrollTop = 0;
}

export function vibrate(): void {
  vibrateWith(VIBRATION_MS);
}

export function vibrateAtCut(): void {
  vibrateWith(CUT_VIBRATION_MS);
}

/** Safari has no vibration, and Chrome logs an error for a page that has not been touched yet. */
function vibrateWith(pattern: number[]): void {
  const device: Partial<Pick<Navigator, 'vibrate' | 'userActivation'>> = navigator;
  if (device.userActivation?.hasBeenActive !== false) device.vibrate?.(pattern);
}
