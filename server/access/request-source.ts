import type { IncomingMessage } from 'node:http';
import type { Socket } from 'node:net';
import type { Config } from '#server/config.ts';
import { isLoopback } from '#server/network/urls.ts';

/** `local`: directly from this computer. `tunnel`: from the internet, through the shared address. */
export type RequestSource = 'local' | 'network' | 'tunnel';

/** `host`: the tunnel's public host name; null until it has one. */
type TunnelEndpoint = { readonly host: string | null };

const FORWARDING_HEADER = /^(?:forwarded$|via$|x-forwarded-|x-real-ip$|cf-connecting-ip$)/;
const LOOPBACK_PEER = /^(?:::1$|(?:::ffff:)?127\.)/;

const tunnelSockets = new WeakMap<Socket, TunnelEndpoint>();

export function markTunnelSocket(socket: Socket, endpoint: TunnelEndpoint): void {
  tunnelSockets.set(socket, endpoint);
}

/** A request is public because of the port that it arrived on, never because of a header. */
export function tunnelOf(request: IncomingMessage): TunnelEndpoint | undefined {
  return tunnelSockets.get(request.socket);
}

export function sourceOf(request: IncomingMessage): RequestSource {
  if (tunnelOf(request) !== undefined) return 'tunnel';
  const { headers, socket } = request;
  // A proxy on this computer also connects over loopback.
  const urls = [`http://${headers.host ?? ''}`, ...(headers.origin === undefined ? [] : [headers.origin])];
  const isForwarded = Object.keys(headers).some((name) => FORWARDING_HEADER.test(name));
  // A bare `proxy_pass` of nginx adds no header and rewrites the host, but it speaks HTTP/1.0, which no browser does.
  const isBareProxy = request.httpVersion === '1.0';
  const isLocal =
    LOOPBACK_PEER.test(socket.remoteAddress ?? '') &&
    urls.every((url) => URL.canParse(url) && isLoopback(url)) &&
    !isForwarded &&
    !isBareProxy;
  return isLocal ? 'local' : 'network';
}

/**
 * Whether the settings suggest a proxy. One that rewrites the host and adds no header makes every visitor look local,
 * but no page can connect through it unless PUBLIC_URL or ALLOWED_ORIGINS has its address.
 */
export function expectsProxy(
  config: Pick<Config, 'PUBLIC_URL' | 'ALLOWED_ORIGINS' | 'TRUSTED_PROXIES'>,
): boolean {
  return config.PUBLIC_URL !== undefined || config.ALLOWED_ORIGINS.length > 0 || config.TRUSTED_PROXIES > 0;
}
