import { isIP } from 'node:net';
import { formatRoomCode, type RoomCode } from '#shared/classroom/room-code.ts';
import { reachable, type Surroundings } from './cards.ts';
import { hostOf, isLoopback } from './urls.ts';

/** The settings that determine the server's addresses. */
export interface NetworkSettings {
  /** Where it listens; undefined for everywhere. */
  readonly host: string | undefined;
  readonly port: number;
  readonly publicUrl: string | undefined;
  readonly surroundings: Surroundings;
}

/**
 * Under which addresses this server can be reached, each once, the most useful to a class first.
 * `openedAt`: the address at which the instructor has opened the console, where it is known. Through the port of a
 * container, or a router, the server could not know it otherwise.
 */
export function serverAddresses(settings: NetworkSettings, openedAt: string | null = null): string[] {
  const { host, port, publicUrl, surroundings } = settings;
  const here = (address: string) => `http://${bracketed(address)}:${port}`;
  const found = host === undefined || host === '::' ? reachable(surroundings) : narrowed(host, surroundings);
  const likely = found.filter(({ isLikely }) => isLikely).map(({ address }) => here(address));
  const others = found.filter(({ isLikely }) => !isLikely).map(({ address }) => here(address));
  const isOpen = host === undefined || host === '::' || host === '0.0.0.0';
  const opened = openedAt === null || isLoopback(openedAt) ? [] : [openedAt];
  // A name that this machine knows need not be known to phones, and a card of virtual machines leads to them alone.
  const isSure = (url: string) => isIP(hostOf(url)) !== 0 && !others.map(normal).includes(normal(url));
  const local = openedAt !== null && isLoopback(openedAt) ? openedAt : here('localhost');
  const all = [
    ...(publicUrl === undefined ? [] : [publicUrl]),
    ...opened.filter(isSure),
    ...likely,
    ...opened,
    ...others,
    ...(isOpen ? [local] : []),
  ];
  return [...new Set(all.map(normal))];
}

/** The addresses at which students join. Those for this machine alone are given only where there are no others. */
export function joinAddresses(addresses: readonly string[], code: RoomCode): string[] {
  const open = addresses.filter((address) => !isLoopback(address));
  return (open.length > 0 ? open : addresses).map((address) => `${address}/j/${formatRoomCode(code)}`);
}

/** What a server that listens at one address, or at those of IPv4, can be reached at. */
function narrowed(host: string, surroundings: Surroundings): ReturnType<typeof reachable> {
  if (host !== '0.0.0.0') return [{ address: host, isLikely: true }];
  return reachable(surroundings).filter(({ address }) => isIP(address) === 4);
}

/** One address has one form: browsers leave the usual port out, and so does whoever types it. */
function normal(url: string): string {
  const { origin, pathname } = new URL(url);
  return origin + pathname.replace(/\/$/, '');
}

function bracketed(host: string): string {
  return isIP(host) === 6 ? `[${host}]` : host;
}
