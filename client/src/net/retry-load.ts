import { reloadFailedStylesheets } from './stylesheets.ts';

const MAX_ATTEMPTS = 5;
const RETRY_DELAY_MS = 1500;

/** Loads a lazy part of the page, retrying because bad Wi-Fi drops requests. Rejects with the last error. */
export async function retryLoad<T>(load: () => Promise<T>): Promise<T> {
  for (let attempt = 1; ; attempt += 1) {
    try {
      const part = await load();
      await reloadFailedStylesheets();
      return part;
    } catch (error) {
      if (attempt === MAX_ATTEMPTS) throw error;
      await new Promise((resolve) => setTimeout(resolve, RETRY_DELAY_MS));
    }
  }
}
