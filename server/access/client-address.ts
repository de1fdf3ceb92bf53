import type { IncomingMessage } from 'node:http';
import { tunnelOf } from './request-source.ts';

/** The browser addresses of requests that a peer process forwarded. */
const addresses = new WeakMap<IncomingMessage, string>();

/** Attributes a request to the address that a peer process saw. */
export function setForwardedAddress(request: IncomingMessage, address: string): void {
  addresses.set(request, address);
}

/** A request's source address, as seen by the outermost trusted proxy. Kept in memory only, never written. */
export function addressOf(request: IncomingMessage, trustedProxies: number): string {
  const known = addresses.get(request);
  if (known !== undefined) return known;
  const header = request.headers['x-forwarded-for'];
  // Cloudflare appends the visitor's address.
  const proxies = tunnelOf(request) === undefined ? trustedProxies : 1;
  if (proxies > 0 && typeof header === 'string') {
    const hops = header.split(',').map((hop) => hop.trim());
    const hop = hops.at(-proxies);
    if (hop !== undefined && hop !== '') return hop;
  }
  return request.socket.remoteAddress ?? 'unknown';
}
