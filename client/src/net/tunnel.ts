import { TunnelReply } from '#shared/wire/tunnel.ts';
import { requestAsOperator } from './operator.ts';
import { readReply } from './reply.ts';
import { fetchWith } from './sign-in.ts';

const METHODS = { status: 'GET', start: 'POST', stop: 'DELETE' } as const;
export type TunnelAction = keyof typeof METHODS;

/** Only the operator can start and stop sharing. Anybody else gets the unchanged status. Throws HttpError. */
export async function requestTunnel(
  action: TunnelAction,
  code: string,
  secret: string,
): Promise<TunnelReply> {
  const changed =
    action === 'status'
      ? null
      : await requestAsOperator('/api/tunnel', TunnelReply, { method: METHODS[action] });
  return (
    changed ?? readReply(fetchWith(secret, `/api/classrooms/${encodeURIComponent(code)}/tunnel`), TunnelReply)
  );
}
