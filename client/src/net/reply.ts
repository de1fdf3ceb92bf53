import * as v from 'valibot';
import { parseKnownFields } from './known-fields.ts';

const Failure = v.object({ error: v.object({ message: v.string(), code: v.optional(v.string()) }) });

/** A failed request. `message` is the server's error text, which names the field, or empty if there is none. */
export class HttpError extends Error {
  override readonly name = 'HttpError';
  /** The server's error code, if it gave one. */
  readonly code: string | undefined;

  constructor(message: string, code?: string) {
    super(message);
    this.code = code;
  }
}

export function withJson(method: 'POST' | 'PATCH', body: unknown): RequestInit {
  return { method, headers: { 'content-type': 'application/json' }, body: JSON.stringify(body) };
}

/** Throws HttpError. */
export async function readReply<T>(
  request: Promise<Response>,
  schema: v.GenericSchema<unknown, T>,
): Promise<T> {
  const body: unknown = await request.then((response) => response.json()).catch(() => null);
  const parsed = parseKnownFields(schema, body);
  if (parsed.ok) return parsed.value;
  throw errorIn(body);
}

/** The body of a successful response. Throws HttpError. */
export async function expectOk(request: Promise<Response>): Promise<Blob> {
  const response = await request.catch(() => null);
  const blob = response?.ok === true ? await response.blob().catch(() => null) : null;
  if (blob !== null) return blob;
  throw errorIn(await response?.json().catch(() => null));
}

function errorIn(body: unknown): HttpError {
  const failure = v.safeParse(Failure, body);
  if (!failure.success) return new HttpError('');
  return new HttpError(failure.output.error.message, failure.output.error.code);
}
