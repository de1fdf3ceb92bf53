import { mkdirSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import type { OperationRequest, Value } from '#shared/sim/operation.ts';
import { ClientProgram } from './client-program.ts';
import { mustRun, run, until } from './processes.ts';
import type { RealCluster, RealNode, RealSystem, Reply, Site } from './real-system.ts';

/** Where Debian's package has the server and its client. The file names those that it needs. */
const JAR = '/usr/share/java/zookeeper.jar';

/** Ten of them run on one machine: little memory each, and no threads for the compiler and the collector. */
const java = (...classes: string[]) => [
  ...['java', '-Xmx256m', '-XX:+UseSerialGC', '-XX:TieredStopAtLevel=1'],
  ...['-cp', [JAR, ...classes].join(':')],
];

export const zookeeper: RealSystem = {
  id: 'zookeeper',
  programs: [
    { name: 'java', package: 'default-jre-headless' },
    { name: 'javac', package: 'default-jdk-headless' },
    { name: JAR, package: 'libzookeeper-java' },
  ],
  kinds: ['read', 'write', 'create', 'delete', 'sync'],
  knobs: ['tickTime', 'initLimit', 'syncLimit', 'sessionTimeout'],
  async source() {
    const said = await mustRun([], [...java(), 'org.apache.zookeeper.version.VersionInfoMain']);
    const version = /version ([\d.]+)/.exec(said)?.[1] ?? '';
    return {
      server: `ZooKeeper ${version}`,
      client: `Java client ${version}, its own server first, then the others`,
    };
  },
  cluster: (site) => new ZooKeeperCluster(site),
};

class ZooKeeperCluster implements RealCluster {
  readonly #site: Site;
  readonly #clients = new Map<string, ClientProgram>();

  constructor(site: Site) {
    this.#site = site;
  }

  server(node: RealNode): readonly string[] {
    const { members, knobs } = this.#site;
    const data = path.join(node.folder, 'data');
    const file = path.join(node.folder, 'zoo.cfg');
    mkdirSync(data, { recursive: true });
    writeFileSync(path.join(data, 'myid'), String(this.#numberOf(node)));
    const lines = [
      ...['tickTime', 'initLimit', 'syncLimit'].map((name) => `${name}=${String(knobs[name])}`),
      ...members.map((member) => `server.${this.#numberOf(member)}=${member.address}:2888:3888`),
      ...[`dataDir=${data}`, 'clientPort=2181', 'admin.enableServer=false', '4lw.commands.whitelist=srvr'],
    ];
    writeFileSync(file, `${lines.join('\n')}\n`);
    return [...java(), 'org.apache.zookeeper.server.quorum.QuorumPeerMain', file];
  }

  async form(leader: RealNode | null): Promise<void> {
    await this.#untilAllServe();
    if (leader !== null && (await modeOf(leader)) !== 'leader') {
      // Others were up before it and elected one of themselves. Against empty servers it wins, for it has a history.
      const others = this.#site.members.filter((member) => member !== leader);
      for (const node of others) await this.#site.startFresh(node);
      await until(`${leader.name} leads`, async () => ((await modeOf(leader)) === 'leader' ? true : null));
      await this.#untilAllServe();
    }
    const { nodes, members, folder } = this.#site;
    await mustRun(
      [],
      ['javac', '-cp', JAR, '-d', folder, path.join(import.meta.dirname, 'ZooKeeperClient.java')],
    );
    for (const [place, node] of nodes.entries()) {
      // In the order in which the simulated client goes round.
      const others = [...nodes.slice(place + 1), ...nodes.slice(0, place)];
      const servers = [node, ...others.filter((other) => members.includes(other))];
      this.#clients.set(
        node.name,
        new ClientProgram(node.place, [
          ...java(folder),
          'ZooKeeperClient',
          String(this.#site.knobs['sessionTimeout']),
          ...servers.map(({ address }) => address),
        ]),
      );
    }
    await Promise.all([...this.#clients.values()].map((client) => sendRequest(client, 'ready', '/', null)));
  }

  async request(node: RealNode, { kind, key, value, options = {} }: OperationRequest): Promise<Reply> {
    const client = this.#clients.get(node.name);
    if (client === undefined) throw new Error(`there is no client at ${node.name}`);
    const znode = `/${key}`;
    if (options['sync'] === true) {
      const synced = await sendRequest(client, 'sync', znode, null);
      if (!synced.ok) return synced;
    }
    const reply = await sendRequest(
      client,
      options['ephemeral'] === true ? `${kind}-ephemeral` : kind,
      znode,
      value ?? null,
    );
    return reply.ok && kind !== 'read' ? { ok: true } : reply;
  }

  async #untilAllServe(): Promise<void> {
    for (const node of this.#site.members) {
      await until(`${node.name} serves`, async () => ((await modeOf(node)) === null ? null : true));
    }
  }

  #numberOf(node: RealNode): number {
    return this.#site.nodes.indexOf(node) + 1;
  }
}

/** Asks ZooKeeperClient.java, which says what the words mean. */
async function sendRequest(client: ClientProgram, kind: string, znode: string, value: Value): Promise<Reply> {
  const words = [kind, encodeURIComponent(znode), value === null ? '=' : encodeURIComponent(String(value))];
  const [outcome, word = '='] = (await client.request(words.join(' '))).split(' ');
  const text = word === '=' ? null : decodeURIComponent(word.replaceAll('+', ' '));
  return outcome === 'ok' ? { ok: true, value: text } : { ok: false, error: text };
}

/** `leader`, `follower`, or null while a server does not serve. */
async function modeOf(node: RealNode): Promise<string | null> {
  const question = `exec 3<>/dev/tcp/${node.address}/2181 && echo srvr >&3 && cat <&3`;
  const { out } = await run(node.place, ['bash', '-c', question], '', 2000);
  return /Mode: (\w+)/.exec(out)?.[1] ?? null;
}
