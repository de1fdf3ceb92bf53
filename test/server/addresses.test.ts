import type { NetworkInterfaceInfo } from 'node:os';
import { describe, expect, test } from 'vitest';
import { joinAddresses, serverAddresses } from '#server/network/addresses.ts';
import { isLoopback } from '#server/network/urls.ts';
import type { Surroundings } from '#server/network/cards.ts';
import { bsdRoutes, linuxRoutes, windowsRoutes } from '#server/network/routes.ts';

/** A card with its addresses, those of IPv6 with their number behind `%`. */
function card(addresses: string, mac = 'a4:b1:c1:01:02:03'): NetworkInterfaceInfo[] {
  return addresses.split(' ').map((text) => {
    const [address = '', index = '0'] = text.split('%');
    const rest = { address, mac, internal: mac === '', netmask: '', cidr: null };
    return address.includes(':')
      ? { ...rest, family: 'IPv6', scopeid: Number(index) }
      : { ...rest, family: 'IPv4' };
  });
}

const lo = card('127.0.0.1 ::1', '');

function addressesIn(
  surroundings: Partial<Surroundings>,
  openedAt: string | null = null,
  standing: { host?: string; publicUrl?: string; port?: number } = {},
): string[] {
  const { host, publicUrl, port = 3000 } = standing;
  const all = { cards: {}, routes: [], isContainer: false, ...surroundings };
  return serverAddresses({ host, publicUrl, port, surroundings: all }, openedAt);
}

const VIRTUAL_BOX = card('192.168.56.1', '0a:00:27:00:00:0a');

describe('the address that the class can reach comes first', () => {
  const rooms: readonly (readonly [name: string, surroundings: Partial<Surroundings>, all: string])[] = [
    [
      'Windows with VirtualBox, whose card has a common name',
      {
        cards: { 'Ethernet 2': VIRTUAL_BOX, 'Wi-Fi': card('fe80::1%12 10.20.3.4'), lo },
        routes: ['10.20.3.4', '%12'],
      },
      '10.20.3.4 192.168.56.1 localhost',
    ],
    [
      'Linux with Docker, in a network like Docker’s own',
      {
        cards: {
          lo,
          docker0: card('172.17.0.1'),
          'br-0a1b2c3d4e5f': card('172.18.0.1'),
          wlan0: card('172.20.1.9'),
        },
        routes: ['wlan0'],
      },
      '172.20.1.9 172.17.0.1 172.18.0.1 localhost',
    ],
    [
      'a VPN that everything goes through',
      {
        cards: { lo0: lo, utun4: card('192.168.200.7', '00:00:00:00:00:00'), en0: card('10.0.0.8') },
        routes: ['utun4', 'en0'],
      },
      '10.0.0.8 192.168.200.7 localhost',
    ],
    ...['02:50:41:00:00:01', '00:09:0f:aa:00:01', '00:09:0f:fe:00:01'].map((mac) => [
      `Windows with a full-tunnel VPN that only its MAC ${mac} gives away`,
      {
        cards: { 'Ethernet 2': card('10.200.0.7', mac), 'Wi-Fi': card('10.20.3.4') },
        routes: ['10.200.0.7', '10.20.3.4'],
      },
      '10.20.3.4 10.200.0.7 localhost',
    ]),
    [
      'WSL 2 behind NAT: only Windows reaches it',
      { cards: { eth0: card('172.27.1.9', '00:15:5d:01:02:03'), lo }, routes: ['eth0'], isWsl: true },
      'localhost',
    ],
    [
      'WSL 2 with mirrored networking',
      { cards: { eth1: card('192.168.1.5'), lo }, routes: ['eth1'], isWsl: true },
      '192.168.1.5 localhost',
    ],
    [
      'a Hyper-V server, which has the same kind of adapter as WSL',
      { cards: { eth0: card('10.1.1.5', '00:15:5d:01:02:03'), lo }, routes: ['eth0'] },
      '10.1.1.5 localhost',
    ],
    [
      'a cable and a radio: the system prefers the cable',
      { cards: { wlan0: card('192.168.1.5'), eth0: card('10.1.1.5') }, routes: ['eth0', 'wlan0'] },
      '10.1.1.5 192.168.1.5 localhost',
    ],
    [
      'a room without a router',
      { cards: { vboxnet0: VIRTUAL_BOX, eth0: card('169.254.7.7'), wlan0: card('10.1.1.5') } },
      '10.1.1.5 169.254.7.7 192.168.56.1 localhost',
    ],
    [
      'IPv6 alone, with the addresses that systems give themselves beside it',
      {
        cards: {
          en0: card('fe80::1%4 2001:db8::5 2001:db8::6 192.0.0.2'),
          en1: card('169.254.1.1'),
          lo0: lo,
        },
        routes: ['en0'],
      },
      '[2001:db8::5] 169.254.1.1 localhost',
    ],
    ['both: the short one', { cards: { en0: card('2001:db8::5 192.168.1.5') } }, '192.168.1.5 localhost'],
    [
      'a container: nobody but its host reaches it',
      { cards: { eth0: card('172.18.0.2', '02:42:ac:12:00:02'), lo }, routes: ['eth0'], isContainer: true },
      'localhost',
    ],
    [
      'a container in the network of its host',
      {
        cards: { docker0: card('172.17.0.1'), enp3s0: card('192.168.1.5') },
        routes: ['enp3s0'],
        isContainer: true,
      },
      '192.168.1.5 172.17.0.1 localhost',
    ],
    ['no network', { cards: { lo } }, 'localhost'],
  ];

  test.each(rooms)('%s', (_name, surroundings, all) => {
    expect(addressesIn(surroundings)).toEqual(all.split(' ').map((host) => `http://${host}:3000`));
  });
});

describe('the address at which the instructor has opened the console', () => {
  const cards = { 'Ethernet 2': VIRTUAL_BOX, eth0: card('10.1.1.5'), wlan0: card('192.168.1.5') };
  const first = (openedAt: string, more: Partial<Surroundings> = {}) =>
    addressesIn({ cards, routes: ['eth0'], ...more }, openedAt)[0];

  test('comes first when others can reach it', () => {
    expect(first('http://192.168.1.5:3000')).toBe('http://192.168.1.5:3000');
    // Through a router or the port of a container, the server does not have it.
    expect(first('http://10.9.9.9:8080')).toBe('http://10.9.9.9:8080');
  });

  test('is only offered when it may lead nobody here', () => {
    expect(first('http://192.168.56.1:3000')).toBe('http://10.1.1.5:3000');
    expect(first('http://localhost:3000')).toBe('http://10.1.1.5:3000');
    expect(first('http://my-laptop:3000')).toBe('http://10.1.1.5:3000');
    expect(addressesIn({ cards }, 'http://my-laptop:3000')).toContain('http://my-laptop:3000');
  });

  test('is all there is in a container, with the port that it has outside', () => {
    const container = { cards: { eth0: card('172.18.0.2') }, isContainer: true };
    expect(first('http://my-laptop:8080', container)).toBe('http://my-laptop:8080');
    expect(addressesIn(container, 'http://localhost:8080')).toEqual(['http://localhost:8080']);
  });
});

describe('settings', () => {
  const cards = { eth0: card('192.168.1.5 2001:db8::5'), eth1: card('2001:db8::6') };

  test('PUBLIC_URL comes first, and each address once', () => {
    const publicUrl = 'http://192.168.1.5:3000';
    expect(addressesIn({ cards }, publicUrl, { publicUrl })).toEqual([
      'http://192.168.1.5:3000',
      'http://[2001:db8::6]:3000',
      'http://localhost:3000',
    ]);
    const usualPort = addressesIn({ cards }, 'http://192.168.1.5', {
      publicUrl: 'http://192.168.1.5',
      port: 80,
    });
    expect(usualPort).toEqual(['http://192.168.1.5', 'http://[2001:db8::6]', 'http://localhost']);
  });

  test('HOST gives one address, or those of IPv4', () => {
    expect(addressesIn({ cards }, null, { host: '192.168.1.5' })).toEqual(['http://192.168.1.5:3000']);
    expect(addressesIn({ cards }, null, { host: '::1' })).toEqual(['http://[::1]:3000']);
    expect(addressesIn({ cards }, null, { host: '0.0.0.0' })).toEqual([
      'http://192.168.1.5:3000',
      'http://localhost:3000',
    ]);
  });

  test('students are sent to this machine’s own address only where there is no other', () => {
    const all = ['http://192.168.1.5', 'http://localhost', 'http://[::1]:3000'];
    expect(joinAddresses(all, 'K7M2QD')).toEqual(['http://192.168.1.5/j/K7M-2QD']);
    expect(joinAddresses(all.slice(1), 'K7M2QD')).toHaveLength(2);
    expect(['http://127.0.0.9/', 'http://a.localhost:1', 'http://127.example.test'].map(isLoopback)).toEqual([
      true,
      true,
      false,
    ]);
  });
});

describe('default routes, as each system tells them', () => {
  test('Linux: by metric, and not the route that refuses', () => {
    const ipv4 = `Iface\tDestination\tGateway\tFlags\tRefCnt\tUse\tMetric\tMask\tMTU\tWindow\tIRTT
wlan0\t00000000\t0101A8C0\t0003\t0\t0\t600\t00000000\t0\t0\t0
enp3s0\t00000000\t0102A8C0\t0003\t0\t0\t100\t00000000\t0\t0\t0
tun0\t00000000\t0100080A\t0003\t0\t0\t0\t00000080\t0\t0\t0
`;
    const zero = '0'.repeat(32);
    const ipv6 = [
      `${zero} 00 ${zero} 00 fe800000000000000000000000000001 00000258 00000003 00000000 00000003    wlan1`,
      `${zero} 00 ${zero} 00 ${zero} ffffffff 00000001 00000000 00200200       lo`,
    ].join('\n');
    expect(linuxRoutes(ipv4, ipv6)).toEqual(['enp3s0', 'wlan0', 'wlan1']);
    expect(linuxRoutes('', '')).toEqual([]);
  });

  test('macOS, now and earlier', () => {
    const table = `Routing tables

Internet:
Destination        Gateway            Flags               Netif Expire
default            192.168.1.1        UGScg                 en0
default            link#22            UCSIg             bridge100      !
127                127.0.0.1          UCS                   lo0

Internet6:
default                                 fe80::%utun0                            UGcIg               utun0`;
    expect(bsdRoutes(table)).toEqual(['en0', 'bridge100', 'utun0']);
    expect(bsdRoutes('default  10.10.10.1  UGSc  20  16  en1 1193')).toEqual(['en1']);
  });

  test('Windows, in any language', () => {
    const table = `IPv4-Routentabelle
Aktive Routen:
     Netzwerkziel    Netzwerkmaske          Gateway    Schnittstelle Metrik
          0.0.0.0          0.0.0.0      192.168.1.1     192.168.1.23     50
          0.0.0.0          0.0.0.0   Auf Verbindung       10.8.0.2     75
          0.0.0.0          0.0.0.0         10.1.1.1         10.1.1.7     25
Ständige Routen:
          0.0.0.0          0.0.0.0      192.168.1.1  Standard
IPv6-Routentabelle
 If Metrik Netzwerkziel             Gateway
 12    281 ::/0                     fe80::1
  1    331 ::1/128                  Auf Verbindung`;
    expect(windowsRoutes(table)).toEqual(['10.1.1.7', '192.168.1.23', '10.8.0.2', '%12']);
  });
});
