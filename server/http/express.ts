import { Readable } from 'node:stream';
import { pipeline } from 'node:stream/promises';
import { json, type ErrorRequestHandler, type Request, type RequestHandler, type Response } from 'express';
import { LESSON_LIMITS } from '#shared/teaching/checks/limits.ts';
import { sourceOf } from '../access/request-source.ts';
import { addressOf } from '../access/client-address.ts';
import type { Log } from '../monitoring/log.ts';
import type { Api } from './api.ts';
import { malformed, noSuchRoute, toApiError } from './errors.ts';
import { ApiError, type ApiResponse } from './route.ts';

const API_PATHS = /^\/(api(\/|$)|(healthz|readyz|metrics)\/?$)/i;

/** Room for the fields around a lesson file of the maximum size. */
const ENVELOPE_BYTES = 128;
/** Only a lesson file, with its translations, needs more. */
const FORM_BYTES = 65_536;
const parseJson = json({
  limit: LESSON_LIMITS.bytes + ENVELOPE_BYTES,
  verify(_request, _response, body) {
    if (body.length > FORM_BYTES + ENVELOPE_BYTES && !body.includes('"lesson"')) throw tooLarge();
  },
});

function tooLarge(): ApiError {
  const limits = `a lesson file may have at most ${LESSON_LIMITS.bytes / 1024} KiB, and a form ${FORM_BYTES / 1024} KiB`;
  return new ApiError(413, 'malformed', `The request is too large: ${limits}.`);
}

/** Serves the API from Express, and leaves other paths to the next handler. */
export function mountApi(api: Api, trustedProxies: number): RequestHandler {
  return async (request, response, next) => {
    if (!API_PATHS.test(request.path)) return next();
    const disconnect = new AbortController();
    response.once('close', () => disconnect.abort());
    const answer = await api({
      method: request.method,
      // A request line may also hold a full URL.
      url: request.url.replace(/^[^?]*/, () => request.path),
      authorization: request.get('authorization'),
      address: addressOf(request, trustedProxies),
      source: sourceOf(request),
      signal: disconnect.signal,
      readJson: () => readJson(request, response),
    });
    response.set('Cache-Control', 'no-store');
    await send(response, answer);
  };
}

export const notFound: RequestHandler = (_request, _response, next) => next(noSuchRoute());

/** Gives errors outside the API the same form as those inside it. */
export function errorHandler(log: Log): ErrorRequestHandler {
  return (error: unknown, _request, response, next) => {
    if (response.headersSent) return next(error);
    return send(response, toApiError(clientFault(error) ?? error, log).response);
  };
}

async function send(response: Response, answer: ApiResponse): Promise<void> {
  response.status(answer.status).set(answer.headers ?? {});
  if (answer.stream !== undefined) {
    // If the file vanishes midway, a connection that closes early tells the client.
    await pipeline(Readable.from(answer.stream), response).catch(() => response.destroy());
  } else if (answer.gzip !== undefined && response.req.acceptsEncodings('gzip') === 'gzip')
    response.set('Content-Encoding', 'gzip').end(answer.gzip);
  else if (answer.json !== undefined) response.json(answer.json);
  else response.send(answer.text);
}

function readJson(request: Request, response: Response): Promise<unknown> {
  return new Promise((resolve, reject) => {
    parseJson(request, response, (error?: unknown) => {
      if (!(error instanceof Error)) return resolve(request.body);
      const fault = clientFault(error);
      reject(fault?.status === 413 ? tooLarge() : (fault ?? error));
    });
  });
}

/** Express marks an error that the client caused with a 4xx status. */
function clientFault(error: unknown): ApiError | null {
  if (error instanceof ApiError) return error;
  const status = (error as { status?: unknown }).status;
  return typeof status === 'number' && status >= 400 && status < 500 ? malformed(status) : null;
}
