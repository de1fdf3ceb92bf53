import { TunnelReply } from '#shared/wire/tunnel.ts';
import { readReply } from './reply.ts';
import { fetchWith } from './sign-in.ts';

const METHODS = { status: 'GET', start: 'POST', stop: 'DELETE' } as const;
export type TunnelAction = keyof typeof METHODS;

/** Throws HttpError. */
export function requestTunnel(action: TunnelAction, code: string, secret: string): Promise<TunnelReply> {
  const path = `/api/classrooms/${encodeURIComponent(code)}/tunnel`;
  return readReply(fetchWith(secret, path, { method: METHODS[action] }), TunnelReply);
}
