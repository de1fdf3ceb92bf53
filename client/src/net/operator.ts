import * as v from 'valibot';
import { HttpError, readReply, withJson } from './reply.ts';
import { fetchWith, operatorSession } from './sign-in.ts';

/** Exchanges the token from the server's terminal for a session, which this browser keeps. Throws HttpError. */
export async function redeemOperatorToken(token: string): Promise<void> {
  const request = fetchWith(operatorSession.value, '/api/operator', withJson('POST', { token }));
  operatorSession.set((await readReply(request, v.object({ session: v.string() }))).session);
}

/** Sends a request as the operator. Null if this browser is not the operator's, or no longer is. Throws HttpError. */
export async function requestAsOperator<T>(
  path: string,
  schema: v.GenericSchema<unknown, T>,
  request?: RequestInit,
): Promise<T | null> {
  const session = operatorSession.value;
  if (session === null) return null;
  try {
    return await readReply(fetchWith(session, path, request), schema);
  } catch (error) {
    const isRefused = error instanceof HttpError && ['not-allowed', 'sign-in'].includes(error.code ?? '');
    if (!isRefused) throw error;
    // The server has restarted. Another tab may already have the new session.
    if (operatorSession.value === session) operatorSession.set(null);
    return null;
  }
}
