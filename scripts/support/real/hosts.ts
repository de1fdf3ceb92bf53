import type { ChildProcess } from 'node:child_process';
import { mustRun, start, type CommandPrefix } from './processes.ts';

/** A network host of its own: whatever is started at `place` has that address and no other network. */
export type Host = { readonly name: string; readonly address: string; readonly place: CommandPrefix };

/** A directed link between two hosts, by their names. */
export type Link = readonly [from: string, to: string];

/**
 * Hosts in a network of their own, and a firewall in each of them. Their network namespaces have no names: each exists as
 * long as a process that waits in it, which ends with this program, so nothing is left behind.
 */
export class Hosts {
  readonly all: readonly Host[];

  private constructor(all: readonly Host[]) {
    this.all = all;
  }

  static async open(names: readonly string[]): Promise<Hosts> {
    const waiting = [wait(), ...names.map(wait)];
    await Promise.all(waiting.map(started));
    const [middle = [], ...places] = waiting.map(placeOf);
    const all = names.map((name, index): Host => {
      return { name, address: `10.77.0.${index + 1}`, place: places[index] ?? [] };
    });
    const cables = names.map((_, index) => {
      const end = `type veth peer name eth0 netns ${waiting[index + 1]?.pid ?? ''}`;
      return `link add port${index} ${end}\nlink set port${index} master switch up\n`;
    });
    await mustRun(
      middle,
      ['ip', '-batch', '-'],
      `link add switch type bridge\nlink set switch up\n${cables.join('')}`,
    );
    for (const { address, place } of all) {
      const lines = `link set lo up\naddress add ${address}/24 dev eth0\nlink set eth0 up\n`;
      await mustRun(place, ['ip', '-batch', '-'], lines);
      await mustRun(place, ['nft', '-f', '-'], FIREWALL);
    }
    return new Hosts(all);
  }

  /** Drops the packets on these links, and on no others. */
  async cut(links: readonly Link[]): Promise<void> {
    await Promise.all(
      this.all.map(({ name, place }) => {
        const senders = this.all.filter((sender) =>
          links.some(([from, to]) => from === sender.name && to === name),
        );
        const addresses = senders.map(({ address }) => address).join(', ');
        const add = addresses === '' ? '' : `add element ip cut senders { ${addresses} }\n`;
        return mustRun(place, ['nft', '-f', '-'], `flush set ip cut senders\n${add}`);
      }),
    );
  }
}

const FIREWALL = `table ip cut {
  set senders { type ipv4_addr; }
  chain arriving { type filter hook prerouting priority raw; ip saddr @senders drop; }
}
`;

/** A process in a new network namespace. It says a word when it is there. */
function wait(): ChildProcess {
  return start(['unshare', '--net'], ['sh', '-c', 'echo; exec sleep infinity']);
}

function started(child: ChildProcess): Promise<void> {
  return new Promise((resolve, reject) => {
    child.stdout?.once('data', () => resolve());
    child.stderr?.once('data', (data: Buffer) => reject(new Error(data.toString().trim())));
    child.once('error', reject);
  });
}

function placeOf({ pid }: ChildProcess): CommandPrefix {
  return ['nsenter', '--net', '--target', String(pid)];
}
