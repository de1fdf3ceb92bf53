import type { ChildProcess } from 'node:child_process';
import type { OperationRequest } from '#shared/sim/operation.ts';
import { compareAndSetWithLeader, DEADLINE_EXCEEDED } from './etcd-gateway.ts';
import { ended, mustRun, run, start, until } from './processes.ts';
import type { RealCluster, RealNode, RealSystem, Reply, Site } from './real-system.ts';

export const etcd: RealSystem = {
  id: 'etcd',
  programs: [
    { name: 'etcd', package: 'etcd-server' },
    { name: 'etcdctl', package: 'etcd-client' },
    { name: 'curl', package: 'curl' },
  ],
  kinds: ['read', 'write', 'delete', 'cas', 'lock', 'unlock', 'join', 'leave', 'lead'],
  knobs: ['heartbeatMs', 'electionMs', 'preVote', 'strictReconfigCheck', 'deadlineMs', 'lockTtlMs'],
  async source(knobs) {
    const versionOf = async (program: string, argument: string) =>
      /[\d.]+/.exec(await mustRun([], [program, argument]))?.[0] ?? '';
    const server = `etcd ${await versionOf('etcd', '--version')}`;
    const version = await versionOf('etcdctl', 'version');
    const deadline = `--command-timeout=${Number(knobs['deadlineMs']) / 1000}s`;
    return { server, client: `etcdctl ${version} ${deadline}, at its own node` };
  },
  cluster: (site) => new EtcdCluster(site),
};

class EtcdCluster implements RealCluster {
  readonly #site: Site;
  /** As etcd numbers its members. */
  readonly #ids = new Map<string, string>();
  /** The members that a node which starts for the first time must know. */
  #members: readonly RealNode[];
  #state: 'new' | 'existing' = 'new';
  /** The clients that hold a lock, or wait for one, by node and key: each holds it as long as it runs. */
  readonly #locks = new Map<string, ChildProcess>();

  constructor(site: Site) {
    this.#site = site;
    this.#members = site.members;
  }

  server(node: RealNode): readonly string[] {
    const { knobs } = this.#site;
    return [
      'etcd',
      ...[
        '--name',
        node.name,
        '--data-dir',
        `${node.folder}/data`,
        '--logger',
        'zap',
        '--log-level',
        'error',
      ],
      ...['--listen-peer-urls', peerUrl(node), '--initial-advertise-peer-urls', peerUrl(node)],
      ...['--listen-client-urls', clientUrl(node), '--advertise-client-urls', clientUrl(node)],
      ...['--initial-cluster', this.#members.map((member) => `${member.name}=${peerUrl(member)}`).join(',')],
      ...['--initial-cluster-state', this.#state],
      ...[
        '--heartbeat-interval',
        String(knobs['heartbeatMs']),
        '--election-timeout',
        String(knobs['electionMs']),
      ],
      `--pre-vote=${String(knobs['preVote'])}`,
      `--strict-reconfig-check=${String(knobs['strictReconfigCheck'])}`,
    ];
  }

  async form(leader: RealNode | null): Promise<void> {
    const leading = await until('etcd has a leader', () => this.#leading());
    const list = await this.#must(leading, ['member', 'list']);
    for (const line of list.trim().split('\n')) {
      const [id = '', , name = ''] = line.split(', ');
      this.#ids.set(name, id);
    }
    if (leader === null || leader === leading) return;
    await this.#must(leading, ['move-leader', this.#ids.get(leader.name) ?? '']);
    await until(`${leader.name} leads`, async () => ((await this.#leading()) === leader ? leader : null));
  }

  async request(node: RealNode, operation: OperationRequest): Promise<Reply> {
    const { kind, key, value, options = {} } = operation;
    switch (kind) {
      case 'read': {
        const consistency = options['consistency'] === 'serializable' ? 's' : 'l';
        const reply = await this.#client(node, ['get', key, `--consistency=${consistency}`]);
        // The key stands in the first line, the value in those after it; nothing at all is no such key.
        return reply.ok
          ? { ok: true, value: reply.out === '' ? null : reply.out.slice(key.length + 1, -1) }
          : reply;
      }
      case 'write':
        return bare(await this.#client(node, ['put', '--', key, String(value)]));
      case 'delete':
        return bare(await this.#client(node, ['del', key]));
      case 'cas':
        return this.#compareAndSet(node, operation);
      case 'lock':
        return this.#lock(node, key);
      case 'unlock':
        return this.#unlock(node, key);
      case 'lead':
        return bare(await this.#client(node, ['move-leader', this.#ids.get(key) ?? '']));
      case 'leave':
        return bare(await this.#client(node, ['member', 'remove', this.#ids.get(key) ?? '']));
      case 'join':
        return this.#join(node, key, options['member']);
      default:
        throw new Error(`etcd: ${kind} cannot be measured`);
    }
  }

  /** A transaction that compares the key's value, or checks that the key does not exist. */
  async #compareAndSet(node: RealNode, operation: OperationRequest): Promise<Reply> {
    const { key, value, expected = null, options } = operation;
    const deadlineMs = Number(this.#site.knobs['deadlineMs']);
    if (options?.['requireLeader'] === true)
      return compareAndSetWithLeader(node.place, clientUrl(node), operation, deadlineMs);
    const quote = (text: unknown) => JSON.stringify(String(text));
    const condition =
      expected === null ? `create(${quote(key)}) = "0"` : `value(${quote(key)}) = ${quote(expected)}`;
    const input = `${condition}\n\nput -- ${quote(key)} ${quote(value)}\n\n\n`;
    // `etcdctl txn` ignores --command-timeout.
    const { code, out, err } = await run(node.place, [...this.#command(node), 'txn'], input, deadlineMs);
    if (code === 0) return { ok: true, applied: out.startsWith('SUCCESS') };
    return code === null ? DEADLINE_EXCEEDED : { ok: false, error: errorIn(err) };
  }

  async #join(at: RealNode, name: string, how: unknown): Promise<Reply> {
    if (how === 'promote')
      return bare(await this.#client(at, ['member', 'promote', this.#ids.get(name) ?? '']));
    const node = this.#site.nodes.find((one) => one.name === name);
    if (node === undefined) throw new Error(`there is no node ${name}`);
    const learner = how === 'add-learner' ? ['--learner'] : [];
    const reply = await this.#client(at, ['member', 'add', name, `--peer-urls=${peerUrl(node)}`, ...learner]);
    if (!reply.ok) return reply;
    this.#ids.set(name, /Member ([0-9a-f]+) added/.exec(reply.out)?.[1] ?? '');
    const known = /ETCD_INITIAL_CLUSTER="([^"]*)"/.exec(reply.out)?.[1] ?? '';
    this.#members = this.#site.nodes.filter((one) => known.includes(peerUrl(one)));
    this.#state = 'existing';
    await this.#site.startFresh(node);
    return { ok: true };
  }

  /** `etcdctl lock` says the key of the lock when it has it, and holds it until it is interrupted. */
  #lock(node: RealNode, key: string): Promise<Reply> {
    const ttl = Math.round(Number(this.#site.knobs['lockTtlMs']) / 1000);
    const client = start(node.place, [...this.#command(node), 'lock', `--ttl=${ttl}`, key]);
    this.#locks.set(`${node.name} ${key}`, client);
    let err = '';
    client.stderr?.on('data', (data: Buffer) => (err += data.toString()));
    return new Promise((resolve) => {
      client.stdout?.once('data', () => resolve({ ok: true }));
      client.once('close', () => resolve({ ok: false, error: errorIn(err) }));
    });
  }

  async #unlock(node: RealNode, key: string): Promise<Reply> {
    const client = this.#locks.get(`${node.name} ${key}`);
    if (client === undefined) return { ok: false, error: null };
    let err = '';
    client.stderr?.on('data', (data: Buffer) => (err += data.toString()));
    client.kill('SIGINT');
    await ended(client);
    return errorIn(err) === null ? { ok: true } : { ok: false, error: errorIn(err) };
  }

  /** The member that says that it leads, or null. */
  async #leading(): Promise<RealNode | null> {
    for (const node of this.#site.members) {
      const { out } = await run(node.place, [...this.#command(node), 'endpoint', 'status'], '', 2000);
      if (out.split(', ')[4] === 'true') return node;
    }
    return null;
  }

  #command(node: RealNode): string[] {
    return [
      'etcdctl',
      `--endpoints=${clientUrl(node)}`,
      `--command-timeout=${String(this.#site.knobs['deadlineMs'])}ms`,
    ];
  }

  async #client(node: RealNode, words: readonly string[]): Promise<{ ok: true; out: string } | Refused> {
    const { code, out, err } = await run(node.place, [...this.#command(node), ...words]);
    return code === 0 ? { ok: true, out } : { ok: false, error: errorIn(err) };
  }

  async #must(node: RealNode, words: readonly string[]): Promise<string> {
    return mustRun(node.place, [...this.#command(node), ...words]);
  }
}

type Refused = { readonly ok: false; readonly error: string | null };

/** The last line of what etcdctl says, without its own word for it. The lines before it are a log. */
function errorIn(text: string): string | null {
  return /^Error: (.*)$/m.exec(text)?.[1] ?? null;
}

function bare(reply: { readonly ok: true } | Refused): Reply {
  return reply.ok ? { ok: true } : reply;
}

function clientUrl({ address }: RealNode): string {
  return `http://${address}:2379`;
}

function peerUrl({ address }: RealNode): string {
  return `http://${address}:2380`;
}
