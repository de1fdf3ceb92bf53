const TIMEOUT_MS = 8000;

/**
 * Returns a check that the course site answers. Moodle reports a commit as successful when the network fails, and on
 * bad Wi-Fi the browser still calls itself online.
 */
export function reachabilityCheck(): () => Promise<boolean> {
  // The page has just loaded, so a failure now means that the site does not allow the request.
  const isAllowed = requestOwnPage();
  return async () => navigator.onLine && (!(await isAllowed) || requestOwnPage());
}

async function requestOwnPage(): Promise<boolean> {
  try {
    const { status } = await fetch(location.href, {
      method: 'HEAD',
      cache: 'no-store',
      redirect: 'manual',
      signal: AbortSignal.timeout(TIMEOUT_MS),
    });
    return status < 500;
  } catch {
    return false;
  }
}
