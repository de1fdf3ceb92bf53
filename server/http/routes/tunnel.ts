import type { TunnelReply } from '#shared/wire/tunnel.ts';
import type { ApiContext, ApiRoute } from '../context.ts';
import { ok, type ApiResponse, type RouteRequest } from '../route.ts';

const PATH = '/api/classrooms/:code/tunnel';

export const TUNNEL_ROUTES: readonly ApiRoute[] = [
  /** Says whether the server is shared, and whether this caller may start or stop that. */
  {
    method: 'GET',
    path: PATH,
    access: 'instructor',
    handle: describeTunnel,
  },
  /** Starts sharing, if the state is `off` or `failed`. It answers at once, and the page polls for the outcome. */
  {
    method: 'POST',
    path: PATH,
    access: 'local-instructor',
    handle(context, request) {
      context.tunnel?.start();
      return describeTunnel(context, request);
    },
  },
  /** Stops sharing, and disconnects everybody who uses the shared address. */
  {
    method: 'DELETE',
    path: PATH,
    access: 'local-instructor',
    handle(context, request) {
      context.tunnel?.stop();
      return describeTunnel(context, request);
    },
  },
];

function describeTunnel({ tunnel }: ApiContext, { source }: RouteRequest): ApiResponse {
  return ok({
    status: tunnel?.status ?? { state: 'unavailable', message: 'This server cannot be shared.' },
    canControl: source === 'local',
  } satisfies TunnelReply);
}
