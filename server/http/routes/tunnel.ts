import type { TunnelReply } from '#shared/wire/tunnel.ts';
import type { ApiContext, ApiRoute } from '../context.ts';
import { ok, type ApiResponse } from '../route.ts';

export const TUNNEL_ROUTES: readonly ApiRoute[] = [
  /** Tells a class's teacher whether the server is shared. */
  {
    method: 'GET',
    path: '/api/classrooms/:code/tunnel',
    access: 'instructor',
    handle: describeTunnel,
  },
  /** Starts sharing, if the state is `off` or `failed`. It answers at once, and the page polls for the outcome. */
  {
    method: 'POST',
    path: '/api/tunnel',
    access: 'terminal',
    handle(context) {
      context.tunnel?.start();
      return describeTunnel(context);
    },
  },
  /** Stops sharing, and disconnects everybody who uses the shared address. */
  {
    method: 'DELETE',
    path: '/api/tunnel',
    access: 'terminal',
    handle(context) {
      context.tunnel?.stop();
      return describeTunnel(context);
    },
  },
];

function describeTunnel({ tunnel }: ApiContext): ApiResponse {
  return ok({
    status: tunnel?.status ?? { state: 'unavailable', message: 'This server cannot be shared.' },
  } satisfies TunnelReply);
}
