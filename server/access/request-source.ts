import type { IncomingMessage } from 'node:http';
import type { Socket } from 'node:net';

/**
 * `network`: at the server's own port. A proxy makes any visitor look like this computer, so loopback is no exception.
 * `tunnel`: from the internet, through the shared address. `in-process`: from the page or script that runs the service.
 */
export type RequestSource = 'network' | 'tunnel' | 'in-process';

/** `host`: the tunnel's public host name; null until it has one. */
type TunnelEndpoint = { readonly host: string | null };

const tunnelSockets = new WeakMap<Socket, TunnelEndpoint>();

export function markTunnelSocket(socket: Socket, endpoint: TunnelEndpoint): void {
  tunnelSockets.set(socket, endpoint);
}

/** A request is public because of the port that it arrived on, never because of a header. */
export function tunnelOf(request: IncomingMessage): TunnelEndpoint | undefined {
  return tunnelSockets.get(request.socket);
}

export function sourceOf(request: IncomingMessage): RequestSource {
  return tunnelOf(request) === undefined ? 'network' : 'tunnel';
}
