import type { OperationRequest } from '#shared/sim/operation.ts';
import { layoutOf, rangesOf } from '#shared/systems/redis-cluster/slots.ts';
import { ClientProgram, clientIn } from './client-program.ts';
import { mustRun, run, until } from './processes.ts';
import type { RealCluster, RealNode, RealSystem, Reply, Site } from './real-system.ts';
import type { RedisRequest } from './redis-slot-client.ts';

/** The simulator's settings and those of redis.conf. */
const SETTINGS = {
  nodeTimeout: 'cluster-node-timeout',
  minReplicasToWrite: 'min-replicas-to-write',
  minReplicasMaxLag: 'min-replicas-max-lag',
  requireFullCoverage: 'cluster-require-full-coverage',
  allowReadsWhenDown: 'cluster-allow-reads-when-down',
  replicaValidityFactor: 'cluster-replica-validity-factor',
  allowReplicaMigration: 'cluster-allow-replica-migration',
  migrationBarrier: 'cluster-migration-barrier',
  appendOnly: 'appendonly',
};

export const redisCluster: RealSystem = {
  id: 'redis-cluster',
  programs: [
    { name: 'redis-server', package: 'redis-server' },
    { name: 'redis-cli', package: 'redis-tools' },
  ],
  kinds: ['read', 'write', 'delete', 'increment'],
  knobs: ['masters', 'replicasPerMaster', ...Object.keys(SETTINGS)],
  async source() {
    const version = /v=([\d.]+)/.exec(await mustRun([], ['redis-server', '--version']))?.[1] ?? '';
    const client = 'our slot-caching client with the retry rules of Jedis 5, at its own node';
    return { server: `Redis ${version}`, client };
  },
  cluster: (site) => new RedisCluster(site),
};

class RedisCluster implements RealCluster {
  readonly #site: Site;
  readonly #clients = new Map<RealNode, ClientProgram>();

  constructor(site: Site) {
    this.#site = site;
  }

  server(node: RealNode): readonly string[] {
    const settings = Object.entries(SETTINGS).flatMap(([knob, setting]) => {
      const value = this.#site.knobs[knob];
      return [`--${setting}`, value === true ? 'yes' : value === false ? 'no' : String(value)];
    });
    const own = [
      '--bind',
      '0.0.0.0',
      '--protected-mode',
      'no',
      '--dir',
      node.folder,
      '--cluster-enabled',
      'yes',
    ];
    return ['redis-server', ...own, ...settings];
  }

  /** As `redis-cli --cluster create` does, but that it is said who replicates whom: the simulator's layout. */
  async form(): Promise<void> {
    const { members, knobs } = this.#site;
    const names = members.map(({ name }) => name);
    const { masters, masterOf } = layoutOf(names, {
      masters: Number(knobs['masters']),
      replicasPerMaster: Number(knobs['replicasPerMaster']),
    });
    const [first] = members;
    if (first === undefined) throw new Error('there are no members');
    for (const node of this.#site.nodes) {
      const seed = members.includes(node) ? node : first;
      this.#clients.set(
        node,
        new ClientProgram(node.place, [...clientIn('redis-client.ts'), `${seed.address}:6379`]),
      );
    }
    const ids = new Map<string, string>();
    for (const [index, node] of members.entries()) {
      const id = await until(`${node.name} answers`, async () => {
        const { code, out } = await this.#cli(node, ['CLUSTER MYID'], 2000);
        return code === 0 && out !== '' ? textOf(out) : null;
      });
      ids.set(node.name, id);
      const slots = rangesOf(masters.length)[masters.indexOf(node.name)];
      await this.#must(node, `CLUSTER SET-CONFIG-EPOCH ${index + 1}`);
      if (slots !== undefined) await this.#must(node, `CLUSTER ADDSLOTSRANGE ${slots.first} ${slots.last}`);
      if (node !== first) await this.#must(node, `CLUSTER MEET ${first.address} 6379`);
    }
    await this.#untilAll(`cluster_known_nodes:${members.length}`, 'CLUSTER INFO', members);
    const replicas = members.filter(({ name }) => (masterOf.get(name) ?? null) !== null);
    // The first synchronization would wait 5 s, and the first ping 10 s. The defaults are restored before the script begins.
    await this.#configureReplication(0, 1);
    for (const node of replicas) {
      await this.#must(node, `CLUSTER REPLICATE ${ids.get(masterOf.get(node.name) ?? '') ?? ''}`);
    }
    await this.#untilAll('master_link_status:up', 'INFO replication', replicas);
    await this.#untilAll('cluster_state:ok', 'CLUSTER INFO', members);
    // CLUSTER SLOTS omits a replica that has not received anything yet.
    for (const node of members) {
      await until(`${node.name} lists every replica`, async () => {
        const { out } = await this.#cli(node, ['CLUSTER SLOTS'], 2000);
        return replicas.every(({ address }) => out.includes(`"${address}"`)) ? true : null;
      });
    }
    await this.#configureReplication(5, 10);
    await Promise.all([...this.#clients.values()].map((client) => client.request('"refresh"')));
  }

  async request(node: RealNode, { kind, key, value, options = {} }: OperationRequest): Promise<Reply> {
    const client = this.#clients.get(node);
    if (client === undefined) throw new Error(`there is no client at ${node.name}`);
    const command = {
      read: ['GET', key],
      write: ['SET', key, String(value)],
      delete: ['DEL', key],
      increment: ['INCRBY', key, String(value ?? 1)],
    }[kind as string];
    if (command === undefined) throw new Error(`redis-cluster: ${kind} cannot be measured`);
    const { readonly, wait } = options;
    const request: RedisRequest = {
      command,
      readonly: readonly === true,
      ...(typeof wait === 'object' && wait !== null
        ? { wait: { replicas: Number(wait['replicas']), timeout: Number(wait['timeout']) } }
        : {}),
    };
    const reply = JSON.parse(await client.request(JSON.stringify(request))) as Reply;
    return reply.ok && kind !== 'read' ? { ok: true } : reply;
  }

  /** Both in seconds. */
  async #configureReplication(syncDelay: number, pingPeriod: number): Promise<void> {
    const command = `CONFIG SET repl-diskless-sync-delay ${syncDelay} repl-ping-replica-period ${pingPeriod}`;
    for (const node of this.#site.members) await this.#must(node, command);
  }

  #cli({ place, address }: RealNode, commands: readonly string[], limit: number) {
    return run(place, ['redis-cli', '-c', '--no-raw', '-h', address], `${commands.join('\n')}\n`, limit);
  }

  async #must(node: RealNode, command: string): Promise<void> {
    const { out, err } = await this.#cli(node, [command], 10_000);
    if (out.trim() !== 'OK') throw new Error(`${node.name}: ${command}: ${(out + err).trim()}`);
  }

  /** Waits until every one of these nodes says so. */
  async #untilAll(words: string, command: string, nodes: readonly RealNode[]): Promise<void> {
    for (const node of nodes) {
      await until(`${node.name}: ${words}`, async () => {
        const { out } = await this.#cli(node, [command], 2000);
        return out.includes(words) ? true : null;
      });
    }
  }
}

/** A text as redis-cli prints it for people: in quotation marks. */
function textOf(printed: string): string {
  const text = printed.trim();
  return text.startsWith('"') ? (JSON.parse(text) as string) : text;
}
