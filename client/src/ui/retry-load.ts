const MAX_ATTEMPTS = 5;
const RETRY_DELAY_MS = 1500;

/** A part of the page did not load because the server cannot be reached at all. */
export class OfflineError extends Error {}

/**
 * Loads something that appears without a tap, so that nobody could ask for it again. An import waits out a lost
 * connection, however long. Otherwise it rejects with the last error.
 */
export async function retryLoad<T>(load: () => Promise<T>): Promise<T> {
  for (let failures = 0; ;) {
    try {
      return await load();
    } catch (error) {
      if (!(error instanceof OfflineError) && ++failures === MAX_ATTEMPTS) throw error;
      await new Promise((resolve) => setTimeout(resolve, RETRY_DELAY_MS));
    }
  }
}
