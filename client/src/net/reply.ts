import * as v from 'valibot';

const Failure = v.object({ error: v.object({ message: v.string() }) });

/** The server said no, or nothing. `message` is the server's own sentence, which names the field. */
export class HttpError extends Error {
  override readonly name = 'HttpError';
}

export function withJson(method: 'POST' | 'PATCH', body: unknown): RequestInit {
  return { method, headers: { 'content-type': 'application/json' }, body: JSON.stringify(body) };
}

/** Throws HttpError. */
export async function readReply<T>(sent: Promise<Response>, schema: v.GenericSchema<unknown, T>): Promise<T> {
  const body: unknown = await sent.then((response) => response.json()).catch(() => null);
  const parsed = v.safeParse(schema, body);
  if (parsed.success) return parsed.output;
  throw errorIn(body);
}

/** The body of a successful response. Throws HttpError. */
export async function expectOk(sent: Promise<Response>): Promise<Blob> {
  const response = await sent.catch(() => null);
  const blob = response?.ok === true ? await response.blob().catch(() => null) : null;
  if (blob !== null) return blob;
  throw errorIn(await response?.json().catch(() => null));
}

function errorIn(body: unknown): HttpError {
  const failure = v.safeParse(Failure, body);
  return new HttpError(failure.success ? failure.output.error.message : '');
}
