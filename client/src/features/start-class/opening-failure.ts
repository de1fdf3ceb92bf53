import { t as setupText } from '../cluster-setup/messages.ts';
import { HttpError } from '#client/src/net/http.ts';

/** Resolves to why a class could not be opened, or to null. */
export async function failureOf(opening: Promise<void>): Promise<string | null> {
  try {
    await opening;
    return null;
  } catch (error) {
    return `${setupText('failed')} ${error instanceof HttpError ? error.message : ''}`;
  }
}
