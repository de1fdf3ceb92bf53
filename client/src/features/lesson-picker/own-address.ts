import { isTunnelUrl } from '#shared/wire/tunnel.ts';

/** Whether an address works only on this computer. */
export function isLocalUrl(url: string): boolean {
  return ['localhost', '127.0.0.1', '[::1]'].includes(new URL(url).hostname);
}

/** The origin for links to hand out: this page's, or that of the server's `PUBLIC_URL` if this page's is local. */
export function studentsOrigin(): string {
  const published = document.querySelector<HTMLMetaElement>('meta[name="public-origin"]')?.content;
  return published !== undefined && hasLocalAddress() ? published : location.origin;
}

/** Whether this page's address works only on this computer. */
export function hasLocalAddress(): boolean {
  return isLocalUrl(location.href);
}

/** Whether this page's address is worth handing out: it is neither local nor that of a temporary tunnel. */
export function hasLastingAddress(): boolean {
  return !hasLocalAddress() && !isTunnelUrl(location.href);
}
