import type { TunnelReply } from '#shared/wire/tunnel.ts';
import type { ApiContext, ApiRoute } from '../context.ts';
import { ok, type ApiResponse, type RouteRequest } from '../route.ts';

const PATH = '/api/classrooms/:code/tunnel';

export const TUNNEL_ROUTES: readonly ApiRoute[] = [
  {
    method: 'GET',
    path: PATH,
    access: 'instructor',
    doc: {
      request: 'Says whether the server is shared.',
      response:
        'Returns `{status, canControl}`. `status.state` is `off`, `starting` (with `isRestart`, true if an address has expired), `on` (with `url`), or `failed` or `unavailable` (with `message`). `failed` also has `url` while an address that has stopped answering is kept; if it answers again, the state returns to `on`. `canControl` says whether this caller may use the next two routes.',
    },
    handle: describeTunnel,
  },
  {
    method: 'POST',
    path: PATH,
    access: 'local-instructor',
    doc: {
      request: 'Starts sharing, if the state is `off` or `failed`.',
      response: 'Returns `{status, canControl}` at once. Poll the previous route for the outcome.',
    },
    handle(context, request) {
      context.tunnel?.start();
      return describeTunnel(context, request);
    },
  },
  {
    method: 'DELETE',
    path: PATH,
    access: 'local-instructor',
    doc: {
      request: 'Stops sharing, and disconnects everybody who uses the shared address.',
      response: 'Returns `{status, canControl}`.',
    },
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
