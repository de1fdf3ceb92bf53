import type { OperationRequest } from '#shared/sim/operation.ts';
import { copiesOfShard, neighboursOf } from '#shared/systems/couchdb/shards.ts';
import { addressOf, erlangName, findRelease, serverCommand } from './couchdb-server.ts';
import { HttpAtNode } from './http-at-node.ts';
import type { Answered } from './http-client.ts';
import { start, until } from './processes.ts';
import type { RealCluster, RealNode, RealSystem, Reply, Site } from './real-system.ts';

/** The database of the class, at each node. */
const DATABASE = 'db';

export const couchdb: RealSystem = {
  id: 'couchdb',
  programs: [{ name: 'couchdb', notInDebian: 'install it from conda-forge or couchdb.apache.org' }],
  kinds: ['read', 'write', 'delete', 'sync'],
  knobs: ['mode', 'q', 'n', 'neighbours', 'replication', 'direction'],
  source() {
    return Promise.resolve({ server: `CouchDB ${findRelease().version}`, client: 'HTTP, at its own node' });
  },
  cluster: (site) => new CouchCluster(site),
};

/** All nodes together keep one database in shards; or (`mode: peers`) each is a server of its own that replicates. */
class CouchCluster implements RealCluster {
  readonly #site: Site;
  readonly #isCluster: boolean;
  readonly #clients = new Map<string, HttpAtNode>();

  constructor(site: Site) {
    this.#site = site;
    this.#isCluster = site.knobs['mode'] === 'cluster';
    // Erlang's nodes find each other by a program of each host. Started by a server it would outlive everything.
    for (const { place } of site.nodes) start(place, [findRelease().portMapper]);
  }

  server(node: RealNode): readonly string[] {
    return serverCommand(node, this.#isCluster ? null : this.#site.nodes.indexOf(node) + 1);
  }

  async form(): Promise<void> {
    const { nodes, members } = this.#site;
    for (const node of nodes) this.#clients.set(node.name, new HttpAtNode(node));
    for (const node of members) {
      await until(`${node.name} answers`, async () =>
        (await this.#administer(node, 'GET', '_up')).status === 200 ? true : null,
      );
    }
    if (this.#isCluster) await this.#formCluster();
    else await this.#formPeers();
  }

  /** As the documentation says (Cluster Set Up, Shard Management), with the shards where the simulator has them. */
  async #formCluster(): Promise<void> {
    const { members, knobs } = this.#site;
    const [first] = members;
    if (first === undefined) throw new Error('there are no members');
    for (const member of members.slice(1)) {
      await this.#must(first, 'PUT', `_node/_local/_nodes/${erlangName(member)}`, {});
    }
    const names = members.map(erlangName);
    for (const node of members) {
      await until(`${node.name} is connected to all others`, async () => {
        const answer = await this.#administer(node, 'GET', '_membership');
        return names.every((name) => answer.status === 200 && answer.body.split(`"${name}"`).length === 3)
          ? true
          : null;
      });
    }
    for (const database of ['_users', '_replicator']) await this.#must(first, 'PUT', database);
    const map = shardMap(names, Number(knobs['q']), Number(knobs['n']));
    await this.#must(first, 'PUT', `_node/_local/_dbs/${DATABASE}`, map);
    for (const node of members) {
      await until(`${node.name} has the database`, async () =>
        (await this.#request(node, 'GET', `${DATABASE}/_all_docs`)).status === 200 ? true : null,
      );
    }
  }

  async #formPeers(): Promise<void> {
    const { members, knobs } = this.#site;
    for (const node of members) {
      await until(`${node.name} has its own databases`, async () =>
        (await this.#administer(node, 'GET', '_replicator')).status === 200 ? true : null,
      );
      await this.#must(node, 'PUT', DATABASE);
    }
    if (knobs['replication'] !== 'continuous') return;
    for (const node of members) {
      for (const target of this.#targetsOf(node)) {
        const replication = { ...between(node, target), continuous: true };
        await this.#must(node, 'PUT', `_replicator/${target.name}`, replication);
      }
    }
    // The scheduler calls a replication running some seconds before it begins: it waits for a moment by chance.
    for (const node of members) {
      await until(`${node.name} replicates`, async () => {
        const answer = await this.#administer(node, 'GET', '_active_tasks');
        const running = answer.status === 200 ? answer.body.split('"type":"replication"').length - 1 : 0;
        return running === this.#targetsOf(node).length ? true : null;
      });
    }
  }

  /** To whom the simulator's peer replicates. */
  #targetsOf(node: RealNode): readonly RealNode[] {
    const { members, knobs } = this.#site;
    const names = members.map(({ name }) => name);
    const neighbours = neighboursOf(node.name, names, Number(knobs['neighbours']));
    return members.filter((other) => {
      const isAfter = members.indexOf(other) > members.indexOf(node);
      return neighbours.includes(other.name) && (knobs['direction'] === 'both-ways' || isAfter);
    });
  }

  /** As the simulator's client: whoever names no revision gets the document first, and puts over what is there. */
  async request(node: RealNode, operation: OperationRequest): Promise<Reply> {
    const { kind, key, value, options = {} } = operation;
    if (kind === 'sync') return this.#replicate(node);
    const document = `${DATABASE}/${encodeURIComponent(key)}`;
    const { r, w, rev } = options;
    let parent = rev;
    if (kind === 'read' || rev === undefined) {
      const found = await this.#request(node, 'GET', `${document}${query({ conflicts: true, r, rev })}`);
      if (kind === 'read') return readReply(found, rev !== undefined);
      if (found.status === 200) parent = documentIn(found.body)._rev;
      else if (found.status !== 404 || kind === 'delete') return refusal(found);
    }
    const target = `${document}${query({ w, rev: parent })}`;
    const answer = await (kind === 'delete'
      ? this.#request(node, 'DELETE', target)
      : this.#request(node, 'PUT', target, { value }));
    return answer.status !== null && answer.status < 300
      ? { ok: true, status: answer.status }
      : refusal(answer);
  }

  /** Replicates once to everybody to whom the simulator's peer does. */
  async #replicate(node: RealNode): Promise<Reply> {
    if (this.#isCluster) {
      const answer = await this.#administer(node, 'POST', `${DATABASE}/_sync_shards`);
      return answer.status === 202 ? { ok: true, status: 202 } : refusal(answer);
    }
    const answers = await Promise.all(
      this.#targetsOf(node).map((target) =>
        this.#administer(node, 'POST', '_replicate', between(node, target)),
      ),
    );
    const failed = answers.find(({ status }) => status !== 200);
    if (failed === undefined) return { ok: true, status: 200 };
    // It tells the target's address, where the simulated one has its name.
    const named = (text: string, { address, name }: RealNode) =>
      text.replaceAll(`//${address}:`, `//${name}:`);
    return { ok: false, error: this.#site.nodes.reduce(named, refusal(failed).error) };
  }

  #request(node: RealNode, method: string, resource: string, body?: unknown): Promise<Answered> {
    return this.#clientAt(node).request(method, `${addressOf(node)}/${resource}`, body);
  }

  #administer(node: RealNode, method: string, resource: string, body?: unknown): Promise<Answered> {
    return this.#clientAt(node).request(method, `${addressOf(node, 'administrator')}/${resource}`, body);
  }

  #clientAt({ name }: RealNode): HttpAtNode {
    const client = this.#clients.get(name);
    if (client === undefined) throw new Error(`there is no client at ${name}`);
    return client;
  }

  async #must(node: RealNode, method: string, resource: string, body?: unknown): Promise<void> {
    const answer = await this.#administer(node, method, resource, body);
    if (answer.status === null || answer.status >= 300) {
      throw new Error(`${node.name}: ${method} ${resource}: ${refusal(answer).error}`);
    }
  }
}

function between(source: RealNode, target: RealNode) {
  return { source: `${addressOf(source)}/${DATABASE}`, target: `${addressOf(target)}/${DATABASE}` };
}

/** The database's document in `_dbs`, as `PUT /db` writes it at a random place of the row of nodes. */
function shardMap(nodes: readonly string[], q: number, n: number) {
  const size = 2 ** 32 / q;
  const hex = (place: number) => Math.floor(place).toString(16).padStart(8, '0');
  const ranges = Array.from({ length: q }, (_, shard) => ({
    range: `${hex(shard * size)}-${hex((shard + 1) * size - 1)}`,
    copies: copiesOfShard(shard, nodes, n),
  }));
  const holders = [...new Set(ranges.flatMap(({ copies }) => copies))];
  const rangesAt = (node: string) =>
    ranges.filter(({ copies }) => copies.includes(node)).map(({ range }) => range);
  return {
    // The time in seconds, by its characters: a database that is made anew has other files.
    shard_suffix: [...`.${Math.floor(Date.now() / 1000)}`].map((character) => character.charCodeAt(0)),
    changelog: ranges.flatMap(({ range, copies }) => copies.map((node) => ['add', range, node])),
    by_node: Object.fromEntries(holders.map((node) => [node, rangesAt(node)])),
    by_range: Object.fromEntries(ranges.map(({ range, copies }) => [range, copies])),
  };
}

/** The options of a request that are given. */
function query(options: Readonly<Record<string, unknown>>): string {
  const given = Object.entries(options).flatMap(([name, value]) =>
    ['string', 'number', 'boolean'].includes(typeof value) ? [[name, String(value)] as const] : [],
  );
  return given.length === 0 ? '' : `?${new URLSearchParams(Object.fromEntries(given)).toString()}`;
}

type FoundDocument = {
  readonly _rev: string;
  readonly value?: string;
  readonly _conflicts?: readonly string[];
};

function documentIn(body: string): FoundDocument {
  return JSON.parse(body) as FoundDocument;
}

/** Nothing there is an answer, too, unless it was a certain revision that was asked for. */
function readReply(found: Answered, isNamed: boolean): Reply {
  if (found.status === 404 && !isNamed) return { ok: true, status: 404, value: null };
  if (found.status !== 200) return refusal(found);
  const { value = null, _conflicts: conflicts = [] } = documentIn(found.body);
  return { ok: true, status: 200, value, conflicts: conflicts.length };
}

/** An error as the simulator's client tells it: in one line, without an address, or the number of an entry in the log. */
function refusal(answer: Answered): { readonly ok: false; readonly error: string } {
  if (answer.status === null) return { ok: false, error: answer.error.replace(/ [\d.]+:\d+$/, '') };
  return {
    ok: false,
    error: `${answer.status} ${answer.body.replace(/,"ref":\d+/, '').replace(/\\n +/g, '')}`,
  };
}
