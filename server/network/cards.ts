import type { NetworkInterfaceInfo } from 'node:os';
import type { Routes } from './routes.ts';

/** What a machine knows of the networks that it is in. */
export interface Surroundings {
  /** Its network cards by name, as `os.networkInterfaces()` has them. */
  readonly cards: Readonly<Record<string, readonly NetworkInterfaceInfo[] | undefined>>;
  readonly routes: Routes;
  /** Whether this is a container, whose own network nobody but its host can reach. */
  readonly isContainer: boolean;
  /** Whether this is the Windows Subsystem for Linux. */
  readonly isWsl: boolean;
}

type Card = readonly [name: string, infos: readonly NetworkInterfaceInfo[]];

/** An address at which other devices may reach this machine. */
export interface Reachable {
  readonly address: string;
  /** False at cards that lead to virtual machines or through a VPN, and not to the people in the room. */
  readonly isLikely: boolean;
}

/** Names and first bytes of cards that lead to virtual machines and containers on this very machine. */
const INNER = {
  names:
    /^(docker|br-|veth|virbr|vboxnet|vmnet|vmenet|vnic|lxc|lxd|cni|flannel|podman|bridge\d{3})|^vEthernet|VirtualBox|VMware|Host-Only/i,
  macs: /^(0a:00:27|00:50:56:c0:00|02:42):/,
};

/** The same of cards that lead through a VPN. On Windows only the MAC tells: TAP, AnyConnect, GlobalProtect, FortiClient. */
const TUNNEL = {
  names:
    /^(tun|tap|utun|wg|ppp|ipsec|zt|feth|gpd|cscotun|nordlynx|proton)\d*|vpn|wireguard|tailscale|zerotier|mullvad/i,
  macs: /^(00:00:00:00:00:00|00:ff:|00:05:9a:3c:7a|02:50:41:00:00:|00:09:0f:(aa|fe):00:)/,
};

/** WSL 2 is behind NAT on a Hyper-V adapter by default. In mirrored mode it has the adapters of Windows instead. */
const WSL_NAT_MAC = '00:15:5d:';

/**
 * The addresses at which others reach this machine, the best first. That is the one of the card that the default route
 * goes through, because it leads to the network that everybody in the room is in.
 */
export function reachable({ cards, routes, isContainer, isWsl }: Surroundings): Reachable[] {
  const isHidden = ({ internal, mac }: NetworkInterfaceInfo) =>
    internal || (isWsl && mac.startsWith(WSL_NAT_MAC));
  const outer = Object.entries(cards)
    .map(([name, infos]): Card => [name, (infos ?? []).filter((info) => !isHidden(info))])
    .filter(([, infos]) => infos.length > 0);
  if (isContainer && isWalledIn(outer)) return [];
  return outer
    .flatMap((card) => {
      const place = placeOf(card, routes);
      return usable(card[1]).map((address) => ({ address, place: [...place, habitOf(address)] }));
    })
    .sort((a, b) => compare(a.place, b.place))
    .map(({ address, place }) => ({ address, isLikely: (place[0] ?? 0) < 2 && !isSelfGiven(address) }));
}

/** Cards in the order in which they are likely to lead to the class. */
function placeOf([name, infos]: Card, routes: Routes): number[] {
  const isOne = ({ names, macs }: typeof INNER) =>
    names.test(name) || infos.some(({ mac }) => macs.test(mac));
  // A VPN may be the way to everything else, but nobody in the room comes in by it.
  if (isOne(TUNNEL)) return [3, 0];
  const own = [name, ...infos.map(({ address }) => address), ...infos.map(indexOf)];
  const route = routes.findIndex((card) => own.includes(card));
  if (route >= 0) return [0, route];
  return [isOne(INNER) ? 2 : 1, 0];
}

function indexOf(info: NetworkInterfaceInfo): string {
  return info.family === 'IPv6' ? `%${info.scopeid}` : '';
}

/** A card's IPv4 addresses; where the network has none, one of IPv6, for they are long and all lead to the same card. */
function usable(infos: readonly NetworkInterfaceInfo[]): string[] {
  const ipv4 = infos.flatMap(({ family, address }) => (family === 'IPv4' ? [address] : []));
  // Systems give themselves 192.0.0.x where there is IPv6 alone, for their own programs (RFC 7335).
  const given = ipv4.filter((address) => !isSelfGiven(address) && !address.startsWith('192.0.0.'));
  if (given.length > 0) return given;
  const ipv6 = infos.filter(({ family, address }) => family === 'IPv6' && !/^fe[89ab]/i.test(address));
  return [...ipv6.slice(0, 1).map(({ address }) => address), ...ipv4.filter(isSelfGiven)];
}

/** An address that a card takes when no router gives it one. */
function isSelfGiven(address: string): boolean {
  return address.startsWith('169.254.');
}

/** Where routes do not tell: home and school networks before the bridges of virtual machines. */
function habitOf(address: string): number {
  if (isSelfGiven(address)) return 3;
  if (/^172\.(1[6-9]|2\d|3[01])\./.test(address)) return 2;
  return address.startsWith('192.168.') ? 0 : 1;
}

/** A container that shares its host's network has the host's cards, with other names. */
function isWalledIn(cards: readonly Card[]): boolean {
  return cards.every(([name]) => /^(eth|tap)\d+$/.test(name));
}

function compare(a: readonly number[], b: readonly number[]): number {
  const at = a.findIndex((value, i) => value !== b[i]);
  return at < 0 ? 0 : (a[at] ?? 0) - (b[at] ?? 0);
}
