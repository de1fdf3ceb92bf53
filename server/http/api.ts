import * as v from 'valibot';
import { Token } from '#shared/wire/event.ts';
import { authorize } from './authorize.ts';
import { createContext, type ApiContext, type ApiDeps } from './context.ts';
import { malformed, noSuchRoute, toApiError } from './errors.ts';
import type { ApiRequest, ApiResponse, RouteRequest } from './route.ts';
import { ROUTES } from './routes/index.ts';

/** Answers any request; refusals and failures become error responses. */
export type Api = (request: ApiRequest) => Promise<ApiResponse>;

/** Paths match in any case, and with a trailing slash. */
const PATTERNS = ROUTES.map((route) => ({
  route,
  pattern: new RegExp(`^${route.path.replace(/:\w+/, '([^/]+)')}/?$`, 'i'),
}));

/** The HTTP API without a transport. It needs nothing from Node.js, so it also runs in a Web Worker. */
export function createApi(deps: ApiDeps): Api {
  const context = createContext(deps);
  return (request) =>
    dispatch(context, request).catch((error: unknown) => toApiError(error, deps.log).response);
}

async function dispatch(context: ApiContext, request: ApiRequest): Promise<ApiResponse> {
  const [path = '', ...query] = request.url.split('?');
  const candidates = PATTERNS.filter(({ pattern }) => pattern.test(path));
  if (request.method === 'OPTIONS' && candidates.length > 0) {
    const methods = candidates.flatMap(({ route }) =>
      route.method === 'GET' ? ['GET', 'HEAD'] : route.method,
    );
    return { status: 200, headers: { Allow: methods.sort().join(', ') } };
  }
  const method = request.method === 'HEAD' ? 'GET' : request.method;
  const match = candidates.find(({ route }) => route.method === method);
  if (match === undefined) throw noSuchRoute();
  const credential = /^Bearer (.+)$/.exec(request.authorization ?? '')?.[1] ?? null;
  const routed: RouteRequest = {
    param: decodeParam(match.pattern.exec(path)?.[1] ?? ''),
    query: new URLSearchParams(query.join('?')),
    bearer: v.is(Token, credential) ? credential : null,
    credential,
    address: request.address,
    source: request.source,
    signal: request.signal,
    readJson: () => request.readJson(match.route.bodyKind ?? 'form'),
  };
  const { route } = match;
  const respond = async (): Promise<ApiResponse> => {
    await authorize(context, route, routed);
    return route.handle(context, routed);
  };
  return route.isPaced === true ? context.pacer.run(respond) : respond();
}

function decodeParam(encoded: string): string {
  try {
    return decodeURIComponent(encoded);
  } catch {
    throw malformed(400);
  }
}
