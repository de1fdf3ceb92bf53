import { HttpError } from '../../net/http.ts';
import { accessWords } from './words.ts';

/** What to tell the person about a failed request. */
export function problemOf(error: unknown): string {
  return error instanceof HttpError && error.message !== '' ? error.message : accessWords.unreachable;
}
