import { expect, test, vi } from 'vitest';
import { measure } from '#scripts/support/real/measure.ts';
import { scheduleOf } from '#scripts/support/real/schedule.ts';

const script = (steps, more = {}) => ({ system: 'etcd', seed: 1, nodes: 3, until: 9000, steps, ...more });
const faults = (steps, more = {}) =>
  scheduleOf(script(steps, more)).map(({ at, do: kind, links, command }) => [
    at,
    kind === 'cut' ? links.map((link) => link.join('>')).join(' ') : command.kind,
  ]);

test('every fault of links becomes the links that a firewall must cut, each way for itself', () => {
  expect(
    faults([
      { do: 'cut', at: 1000, from: ['n1'], to: ['n2'] },
      { do: 'write', at: 1500, node: 'n1', key: 'k', value: 'a' },
      { do: 'isolate', at: 2000, node: 'n2' },
      { do: 'heal', at: 3000, from: ['n1'], to: ['n2'] },
      { do: 'crash', at: 4000, node: 'n3' },
      { do: 'heal', at: 5000 },
      { do: 'shape', at: 6000, shape: 'bridge' },
    ]),
  ).toEqual([
    [1000, 'n1>n2'],
    [1500, 'operate'],
    [2000, 'n1>n2 n2>n1 n2>n3 n3>n2'],
    [3000, 'n2>n1 n2>n3 n3>n2'],
    [4000, 'crash'],
    [5000, ''],
    [6000, 'n2>n3 n3>n2'],
  ]);
});

test('a link that comes and goes is cut and healed each time', () => {
  const flap = { down: 2000, up: 1000 };
  expect(faults([{ do: 'cut', at: 1000, from: ['n1'], to: ['n2'], flap }])).toEqual([
    [1000, 'n1>n2'],
    [3000, ''],
    [4000, 'n1>n2'],
    [6000, ''],
    [7000, 'n1>n2'],
  ]);
});

test('what only the simulator can play is refused with its place', () => {
  const refusal = (step, more?) => () => scheduleOf(script([step], more));
  expect(refusal({ do: 'skew', at: 1, node: 'n1', offset: 5 })).toThrow(
    /^steps\[0\]: slow links and clock skew/,
  );
  expect(refusal({ do: 'cut', at: 1, from: ['n1'], to: ['n2'], traffic: 'clients' })).toThrow(
    /^steps\[0\]\.traffic: /,
  );
  expect(refusal({ do: 'heal', at: 1 }, { load: { from: 0, every: 1000 } })).toThrow(/^load: /);
});

test('a system that nobody has written a module for is refused before anything starts', async () => {
  await expect(measure(script([], { system: 'riak' }), 1, () => {})).rejects.toThrow(
    /^riak cannot be measured yet; systems that can: etcd, .*mongodb/,
  );
});

test.runIf(process.platform === 'linux')(
  'what the machine lacks is said at once, with its packages',
  async () => {
    vi.stubEnv('PATH', '');
    try {
      await expect(measure(script([]), 1, () => {})).rejects.toThrow(
        /^ip, nft, .*etcd, etcdctl, curl: not installed\. On Debian: apt-get install iproute2 .*etcd-server etcd-client curl$/,
      );
      await expect(measure(script([], { system: 'couchdb' }), 1, () => {})).rejects.toThrow(
        /, couchdb: not installed\. On Debian: apt-get install [^.]*util-linux\. couchdb is not in Debian: install it from conda-forge/,
      );
      await expect(measure(script([], { system: 'mongodb' }), 1, () => {})).rejects.toThrow(
        /, mongod: not installed\. .*\. mongod is not in Debian: install mongodb from conda-forge/,
      );
    } finally {
      vi.unstubAllEnvs();
    }
  },
);
