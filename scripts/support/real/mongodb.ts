import { mkdirSync } from 'node:fs';
import path from 'node:path';
import { canonical } from '#shared/base/json.ts';
import type { OperationRequest } from '#shared/sim/operation.ts';
import { createReplicaSet, priorityOf } from '#shared/systems/mongodb/config.ts';
import type { MongoKnobs } from '#shared/systems/mongodb/knobs.ts';
import { ClientProgram, clientIn } from './client-program.ts';
import type { ClientReply, ClientRequest } from './mongodb-client.ts';
import { mustRun, until, type CommandPrefix } from './processes.ts';
import type { RealCluster, RealNode, RealSystem, Reply, Site } from './real-system.ts';

const PORT = 27017;
const SET = 'rs0';
const PROGRAM = clientIn('mongodb-client.ts');

export const mongodb: RealSystem = {
  id: 'mongodb',
  programs: [
    {
      name: 'mongod',
      notInDebian: 'install mongodb from conda-forge, or mongodb-org-server from mongodb.com',
    },
  ],
  kinds: ['read', 'write', 'delete', 'increment', 'append', 'add', 'remove', 'cas'],
  knobs: [
    ...['electionTimeoutMillis', 'chaining', 'arbiters', 'priority', 'catchUpTimeoutMillis'],
    ...['serverSelectionTimeoutMS', 'retryWrites'],
  ],
  async source() {
    const server = /[\d.]+/.exec(await mustRun([], ['mongod', '--version']))?.[0] ?? '';
    const driver = await mustRun([], PROGRAM);
    return { server: `MongoDB ${server}`, client: `Node.js driver ${driver.trim()}, at its own node` };
  },
  cluster: (site) => new MongoCluster(site),
};

class MongoCluster implements RealCluster {
  readonly #site: Site;
  readonly #clients = new Map<RealNode, Client>();

  constructor(site: Site) {
    this.#site = site;
  }

  server({ folder }: RealNode): readonly string[] {
    const data = path.join(folder, 'data');
    mkdirSync(data, { recursive: true });
    return [
      ...['mongod', '--replSet', SET, '--bind_ip_all', '--port', String(PORT), '--dbpath', data],
      // Ten of them run on one machine: little memory each, no statistics, no socket where another one's is.
      ...['--wiredTigerCacheSizeGB', '0.25', '--oplogSize', '100', '--nounixsocket'],
      ...['--setParameter', 'diagnosticDataCollectionEnabled=false'],
    ];
  }

  /** As rs.initiate() at the leader does, and then rs.stepUp(). */
  async form(leader: RealNode | null): Promise<void> {
    const { nodes, members, knobs } = this.#site;
    const first = leader ?? members[0];
    if (first === undefined) throw new Error('there are no members');
    const administrator = new Client(
      first.place,
      `mongodb://${hostOf(first)}/?directConnection=true&serverSelectionTimeoutMS=2000`,
    );
    await until('the replica set is there', async () => {
      const reply = await administrator.request({ command: { replSetInitiate: this.#configuration() } });
      // Its members are still starting.
      if (!reply.ok && !/quorum check failed|Server selection timed out/i.test(reply.error))
        throw new Error(reply.error);
      return reply.ok ? true : null;
    });
    await until(`${first.name} is primary, and the others follow`, async () => {
      const status = await administrator.request({ command: { replSetGetStatus: 1 } });
      const states = status.ok ? statesIn(status.found) : [];
      if (states.filter((state) => state === 'SECONDARY' || state === 'ARBITER').length < members.length - 1)
        return null;
      if (states.includes('PRIMARY') && (await administrator.isPrimary())) return true;
      await administrator.request({ command: { replSetStepUp: 1 } });
      return null;
    });
    administrator.close();
    const settings = ['serverSelectionTimeoutMS', 'retryWrites'].map(
      (name) => `${name}=${String(knobs[name])}`,
    );
    const uri = `mongodb://${members.map(hostOf).join(',')}/?replicaSet=${SET}&${settings.join('&')}`;
    for (const node of nodes) this.#clients.set(node, new Client(node.place, uri, node.name));
    // Each has found its servers before the first fault, as an application that has been running.
    for (const client of this.#clients.values()) {
      const reply = await client.request({ ask: { kind: 'read', key: 'nothing' } });
      if (!reply.ok) throw new Error(reply.error);
    }
  }

  async request(node: RealNode, { kind, key, value, expected, options }: OperationRequest): Promise<Reply> {
    const client = this.#clients.get(node);
    if (client === undefined) throw new Error(`there is no client at ${node.name}`);
    const reply = await client.request({
      ask: {
        kind,
        key,
        ...(value === undefined ? {} : { value }),
        ...(expected === undefined ? {} : { expected }),
        ...(options === undefined ? {} : { options }),
      },
    });
    if (!reply.ok) return { ok: false, error: this.#nameServers(reply.error) };
    if (kind === 'cas') return { ok: true, applied: reply.found === true };
    if (kind !== 'read') return { ok: true };
    const { found } = reply;
    return { ok: true, value: found === null || typeof found === 'string' ? found : canonical(found) };
  }

  /** The simulator's configuration of these members, as rs.initiate() takes it. */
  #configuration(): object {
    const { members } = this.#site;
    const knobs = this.#site.knobs as MongoKnobs;
    const set = createReplicaSet(
      members.map(({ name }) => name),
      knobs,
    );
    return {
      _id: SET,
      members: set.members.map((name, index) => {
        const node = members.find((member) => member.name === name);
        const isArbiter = set.arbiters.includes(name);
        return {
          _id: index,
          host: node === undefined ? '' : hostOf(node),
          // Arbiters may have none.
          ...(isArbiter ? {} : { tags: { node: name } }),
          arbiterOnly: isArbiter,
          votes: set.voters.includes(name) ? 1 : 0,
          priority: priorityOf(set, knobs, name),
        };
      }),
      settings: {
        electionTimeoutMillis: knobs.electionTimeoutMillis,
        chainingAllowed: knobs.chaining,
        catchUpTimeoutMillis: knobs.catchUpTimeoutMillis,
      },
    };
  }

  /** Errors name servers by their addresses, the simulator's by their nodes. */
  #nameServers(error: string): string {
    return this.#site.nodes.reduce(
      (text, node) => text.replaceAll(hostOf(node), `${node.name}:${PORT}`),
      error,
    );
  }
}

/** A running mongodb-client.ts. */
class Client {
  readonly #program: ClientProgram;

  constructor(place: CommandPrefix, ...args: readonly string[]) {
    this.#program = new ClientProgram(place, [...PROGRAM, ...args]);
  }

  async request(request: ClientRequest): Promise<ClientReply> {
    return JSON.parse(await this.#program.request(JSON.stringify(request))) as ClientReply;
  }

  /** True if the server takes writes: a new primary has to catch up before. */
  async isPrimary(): Promise<boolean> {
    const reply = await this.request({ command: { hello: 1 } });
    return reply.ok && (reply.found as { isWritablePrimary?: boolean }).isWritablePrimary === true;
  }

  close(): void {
    this.#program.close();
  }
}

function hostOf({ address }: RealNode): string {
  return `${address}:${PORT}`;
}

/** The state of each member, as replSetGetStatus tells it. */
function statesIn(status: unknown): string[] {
  const { members = [] } = status as { members?: { stateStr: string }[] };
  return members.map(({ stateStr }) => stateStr);
}
