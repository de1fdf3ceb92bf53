import { onTestFinished } from 'vitest';
import { startRedis, type RedisServer } from '../redis-server.ts';
import { startServerProcess, type ServerProcess } from '../server-process.ts';
import { Relay } from './relay.ts';

const CHECK_EVERY_MS = 1000;
/** Checks in a row without an answer, after which people are sent elsewhere. */
const FALL = 3;

/** One server of a fleet, with a line of its own to Redis. */
export type Member = { readonly server: ServerProcess; readonly toRedis: Relay; failures: number };

/** Real servers that share a real Redis, behind a balancer that sends people to those which are ready. */
export class Fleet {
  readonly redis: RedisServer;
  readonly #env: Readonly<Record<string, string>>;
  readonly #members: Member[] = [];
  #door: Relay | null = null;
  #turn = 0;

  private constructor(redis: RedisServer, env: Readonly<Record<string, string>>) {
    this.redis = redis;
    this.#env = env;
  }

  static async start(size: number, env: Readonly<Record<string, string>> = {}): Promise<Fleet> {
    const fleet = new Fleet(await startRedis(), env);
    await Promise.all(Array.from({ length: size }, () => fleet.add()));
    fleet.#door = await Relay.start(() => fleet.#ready());
    const checks = setInterval(() => void fleet.#check(), CHECK_EVERY_MS);
    onTestFinished(() => {
      clearInterval(checks);
      fleet.#door?.close();
    });
    return fleet;
  }

  /** Where people go. */
  get url(): string {
    return `http://127.0.0.1:${this.#door?.port}`;
  }

  get members(): readonly Member[] {
    return this.#members;
  }

  async add(): Promise<Member> {
    const toRedis = await Relay.start(() => [this.redis.port]);
    onTestFinished(() => toRedis.close());
    const env = { ...this.#env, REDIS_URL: `redis://127.0.0.1:${toRedis.port}` };
    const member = { server: await startServerProcess(env), toRedis, failures: 0 };
    this.#members.push(member);
    return member;
  }

  /** Takes note that a server has ended. */
  remove(member: Member): void {
    this.#members.splice(this.#members.indexOf(member), 1);
    member.toRedis.close();
  }

  /** The server that has most of the classes. */
  async owner(): Promise<Member> {
    const counts = await Promise.all(
      this.#members.map(async ({ server }) => {
        const health = (await (await fetch(`${server.url}/healthz`)).json()) as { classes: number };
        return health.classes;
      }),
    );
    const owner = this.#members[counts.indexOf(Math.max(...counts))];
    if (owner === undefined || Math.max(...counts) === 0) throw new Error('nobody has a class');
    return owner;
  }

  /** In turns, so that most lines reach a server that has to pass them on. */
  #ready(): number[] {
    const ports = this.#members.filter(({ failures }) => failures < FALL).map(({ server }) => server.port);
    const from = ports.length === 0 ? 0 : this.#turn++ % ports.length;
    return [...ports.slice(from), ...ports.slice(0, from)];
  }

  async #check(): Promise<void> {
    const checks = this.#members.map(async (member) => {
      const signal = AbortSignal.timeout(CHECK_EVERY_MS);
      const isReady = await fetch(`${member.server.url}/readyz`, { signal }).then(
        ({ ok }) => ok,
        () => false,
      );
      member.failures = isReady ? 0 : member.failures + 1;
      if (member.failures === FALL) this.#door?.end(member.server.port);
    });
    await Promise.all(checks);
  }
}
