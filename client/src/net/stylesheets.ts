/* Vite requests each lazy stylesheet only once. If that fails, a second import succeeds without its styles. */

const failedLinks = new Set<HTMLLinkElement>();
let reloading: Promise<unknown> | null = null;

export function trackFailedStylesheets(): void {
  const onError = ({ target }: Event): void => {
    if (target instanceof HTMLLinkElement && target.rel === 'stylesheet') failedLinks.add(target);
  };
  document.addEventListener('error', onError, { capture: true });
}

/** Rejects if a stylesheet is still missing. */
export async function reloadFailedStylesheets(): Promise<void> {
  reloading ??= Promise.all([...failedLinks].map(reload)).finally(() => (reloading = null));
  await reloading;
  if (failedLinks.size > 0) throw new Error('A stylesheet could not be loaded.');
}

function reload(link: HTMLLinkElement): Promise<Event> {
  failedLinks.delete(link);
  const replacement = link.cloneNode();
  return new Promise((resolve) => {
    replacement.addEventListener('load', resolve);
    replacement.addEventListener('error', resolve);
    link.replaceWith(replacement);
  });
}
