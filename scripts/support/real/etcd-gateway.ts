import type { OperationRequest } from '#shared/sim/operation.ts';
import { pause, run, type CommandPrefix } from './processes.ts';
import type { Reply } from './real-system.ts';

/** What the Go client reports when its deadline passes. */
export const DEADLINE_EXCEEDED: Reply = { ok: false, error: 'context deadline exceeded' };

const CURL_REFUSED = 7;
const CURL_TIMED_OUT = 28;
const REDIAL_MS = 1000;

/**
 * A `cas` with clientv3.WithRequireLeader, which etcdctl cannot send. It goes through etcd's HTTP gateway with the same
 * metadata. Like the Go client, it redials a server that is down until its deadline.
 */
export async function compareAndSetWithLeader(
  place: CommandPrefix,
  url: string,
  { key, value, expected = null }: OperationRequest,
  deadlineMs: number,
): Promise<Reply> {
  const encode = (text: unknown) => Buffer.from(String(text)).toString('base64');
  const condition =
    expected === null
      ? { target: 'CREATE', createRevision: 0 }
      : { target: 'VALUE', value: encode(expected) };
  const body = JSON.stringify({
    compare: [{ key: encode(key), result: 'EQUAL', ...condition }],
    success: [{ requestPut: { key: encode(key), value: encode(value) } }],
  });
  const command = [
    'curl',
    '-sS',
    '--noproxy',
    '*',
    '-H',
    'Grpc-Metadata-hasleader: true',
    '-d',
    body,
    `${url}/v3/kv/txn`,
  ];
  const deadline = Date.now() + deadlineMs;
  for (let left = deadlineMs; left > 0; left = deadline - Date.now()) {
    const { code, out, err } = await run(place, [...command, '--max-time', String(left / 1000)]);
    if (code === 0) {
      const { message, succeeded = false } = JSON.parse(out) as { message?: string; succeeded?: boolean };
      return message === undefined ? { ok: true, applied: succeeded } : { ok: false, error: message };
    }
    if (code === CURL_TIMED_OUT) break;
    if (code !== CURL_REFUSED) return { ok: false, error: err.trim() };
    await pause(Math.min(REDIAL_MS, deadline - Date.now()));
  }
  return DEADLINE_EXCEEDED;
}
