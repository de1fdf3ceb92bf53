import { isTunnelUrl } from '#shared/wire/tunnel.ts';

/** Whether this page's address works only on this computer. */
export function hasLocalAddress(): boolean {
  return ['localhost', '127.0.0.1', '[::1]'].includes(location.hostname);
}

/** Whether this page's address is worth handing out: it is neither local nor that of a temporary tunnel. */
export function hasLastingAddress(): boolean {
  return !hasLocalAddress() && !isTunnelUrl(location.href);
}
