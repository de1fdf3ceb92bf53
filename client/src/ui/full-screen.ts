/** A browser may refuse full screen. The page works without it, so that is not an error. */
async function enterFullScreen(): Promise<void> {
  if (document.fullscreenEnabled) await document.documentElement.requestFullscreen().catch(() => undefined);
}

export async function toggleFullScreen(): Promise<void> {
  await (document.fullscreenElement === null ? enterFullScreen() : document.exitFullscreen());
}

/** A clicker's start button sends F5 or Shift+F5, which would reload the page. Ctrl+F5 still does. */
export function enterFullScreenOnF5(event: KeyboardEvent): void {
  if (event.key !== 'F5' || event.ctrlKey || event.metaKey || event.altKey) return;
  event.preventDefault();
  void enterFullScreen();
}
