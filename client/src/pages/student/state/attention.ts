const VIBRATION_MS = [120, 60, 120];

/** Brings the top of the page into view, from under any dialog. */
export function showTopOfPage(): void {
  for (const dialog of document.querySelectorAll<HTMLDialogElement>('dialog[open]')) dialog.close();
  document.documentElement.scrollTop = 0;
}

/** Safari has no vibration, and Chrome logs an error for a page that has not been touched yet. */
export function vibrate(): void {
  const device: Partial<Pick<Navigator, 'vibrate' | 'userActivation'>> = navigator;
  if (device.userActivation?.hasBeenActive !== false) device.vibrate?.(VIBRATION_MS);
}
