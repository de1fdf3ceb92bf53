import { HttpError } from '../../net/http.ts';
import { accessWords } from './words.ts';

/** The error message to show for a failed request. */
export function problemOf(error: unknown): string {
  return error instanceof HttpError && error.message !== '' ? error.message : accessWords.unreachable;
}
