import { describeError, type Log } from '#server/monitoring/log.ts';
import { RetryableError, TooManyClassrooms } from '#server/registry/not-now.ts';
import { StoreError } from '#server/stores/store.ts';
import { ApiError } from './route.ts';

const NOT_FOUND = 'Nothing was found at this URL.';

export const noSuchRoute = (): ApiError => new ApiError(404, 'not-found', NOT_FOUND);

export const noSuchRoom = (): ApiError => new ApiError(404, 'no-room', 'There is no class with this code.');

export const tooManyGuesses = (): ApiError =>
  new ApiError(
    429,
    'too-fast',
    'Too many wrong codes or secrets came from this address. Try again in a minute.',
  );

export const tooManyPasswords = (): ApiError =>
  new ApiError(429, 'too-fast', 'Too many wrong passwords. Try again in a minute.');

export const noPassword = (): ApiError =>
  new ApiError(
    403,
    'not-allowed',
    'This server has no teacher password. Its operator can set INSTRUCTOR_PASSWORD.',
  );

export const onlyForJoining = (): ApiError =>
  new ApiError(
    403,
    'not-allowed',
    'This shared address is only for joining a class. Do this on the computer that runs Quorum Call.',
  );

export const noSuchClass = (): ApiError =>
  new ApiError(404, 'not-found', 'There is no class with this ID. It may have expired or been deleted.');

/** A parser's own message would repeat what the client sent. */
const MALFORMED: Readonly<Record<number, string>> = {
  400: 'The request has invalid JSON or an invalid URL.',
  404: NOT_FOUND,
  413: 'The request is too large.',
  415: 'Send the request as application/json in UTF-8.',
};

export const malformed = (status: number): ApiError =>
  new ApiError(status, 'malformed', MALFORMED[status] ?? 'The request could not be read.');

/** Turns anything that a handler threw into a refusal, and logs failures that are the server's. */
export function toApiError(error: unknown, log: Log): ApiError {
  if (error instanceof ApiError) return error;
  if (error instanceof RetryableError) return new ApiError(503, 'draining', error.message);
  if (error instanceof TooManyClassrooms) return new ApiError(503, 'crowded', error.message);
  if (error instanceof StoreError) {
    log.error({ reason: error.message }, 'request failed: storage error');
    return new ApiError(503, 'cannot-record', error.message);
  }
  log.error(describeError(error), 'request failed');
  return new ApiError(500, 'internal', 'Internal server error. The server log has the details.');
}
