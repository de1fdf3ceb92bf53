import { describeError, type Log } from '../log.ts';
import { AskAgain } from '../registry/not-now.ts';
import { StoreError } from '../stores/store.ts';
import { ApiError } from './route.ts';

export const noSuchRoute = (): ApiError => new ApiError(404, 'not-found', 'there is nothing at this address');

export const noSuchRoom = (): ApiError =>
  new ApiError(404, 'no-room', 'there is no classroom with this code');

export const tooManyGuesses = (): ApiError =>
  new ApiError(429, 'too-fast', 'too many wrong codes: wait a minute');

/** A parser's own message would repeat what the client sent. */
const MALFORMED: Readonly<Record<number, string>> = {
  400: 'the request is not valid JSON, or its address is not valid',
  404: 'there is nothing at this address',
  413: 'the request is too large',
  415: 'the request must be application/json in UTF-8',
};

export const malformed = (status: number): ApiError =>
  new ApiError(status, 'malformed', MALFORMED[status] ?? 'the request cannot be read');

/** Turns anything that a handler threw into a refusal, and logs failures that are the server's. */
export function toApiError(error: unknown, log: Log): ApiError {
  if (error instanceof ApiError) return error;
  if (error instanceof AskAgain) return new ApiError(503, 'draining', error.message);
  if (error instanceof StoreError) {
    log.error({ reason: error.message }, 'a request failed, because of the disk');
    return new ApiError(503, 'cannot-record', error.message);
  }
  log.error(describeError(error), 'a request failed');
  return new ApiError(500, 'internal', 'the server failed; it is in its log');
}
