import { isStaticSite } from './site.ts';

/**
 * The path that the pages lie below: `/quorum` of `https://school.example/quorum`. A server writes it into the page. All
 * pages of an exported site are in its top folder, which is their base URL.
 */
const BASE = isStaticSite
  ? new URL('.', document.baseURI).pathname.slice(0, -1)
  : (globalThis.document
      ?.querySelector<HTMLMetaElement>('meta[name="server-path"]')
      ?.content.replace(/\/$/, '') ?? '');

/** An address of the server, such as `/api/systems`, as this page has to ask for it. */
export function serverPath(path: string): string {
  return BASE + path;
}

/** The path that `serverPath` was given. Addresses without the base are the server's as well: it also answers under its own name. */
export function withoutBase(path: string): string {
  return path === BASE || path.startsWith(`${BASE}/`) ? path.slice(BASE.length) : path;
}
