import { expect, test } from 'vitest';
import { runScript } from '#shared/simulate/run.ts';
import { parseScript } from '#shared/simulate/script.ts';
import { SYSTEMS } from '#shared/systems/index.ts';

const write = { at: 5100, do: 'write', node: 'n1', key: 'x', value: 'red' };
const alone = { at: 5000, do: 'cut', between: [['n1'], ['n2', 'n3', 'n4', 'n5']] };
const quorum = { options: { consistency: 'QUORUM' } };

type Case = {
  readonly value: number;
  readonly steps: readonly object[];
  readonly knobs?: object;
  /** The operation's latency with the default and with `value`, or the effect of `value` on the message count. */
  readonly expected: readonly [number, number] | 'more messages' | 'fewer messages';
};

/** Two nodes instead of one keep probing their home hub. */
const bothAtLostHub: Case = {
  value: 2,
  knobs: { hubs: 3 },
  steps: [alone, write],
  expected: 'more messages',
};

/** The settings that no form shows, each in a scenario where it matters. */
const CASES: Readonly<Record<string, Case>> = {
  'cassandra writeTimeout': { value: 500, steps: [alone, { ...write, ...quorum }], expected: [2000, 500] },
  'cassandra counterTimeout': {
    value: 500,
    steps: [alone, { at: 5100, do: 'increment', node: 'n1', key: 'x', ...quorum }],
    expected: [5000, 500],
  },
  'cassandra casContentionTimeout': {
    value: 10,
    steps: ['n1', 'n2', 'n3', 'n4'].map((node) => {
      return { at: 5100, do: 'cas', node, key: 'x', value: node, expected: null };
    }),
    expected: 'fewer messages',
  },
  'two-phase-commit answerTimeout': {
    value: 500,
    steps: [alone, { ...write, key: 'bob' }],
    expected: [10_000, 500],
  },
  'two-phase-commit retryAfter': {
    value: 100,
    steps: [
      { at: 5000, do: 'transfer', node: 'n1', key: 'alice', to: 'bob', value: 5 },
      { ...alone, at: 5025 },
    ],
    expected: 'more messages',
  },
  'primary-replica prepareTimeout': {
    value: 200,
    knobs: { mode: 'synchronous' },
    steps: [alone, write],
    expected: [1000, 200],
  },
  'voldemort preferredWrites': {
    value: 3,
    steps: [{ at: 5000, do: 'link', from: ['n3'], to: ['n1'], delay: 400 }, write],
    expected: [72, 464],
  },
  'voldemort routingTimeout': { value: 500, steps: [alone, write], expected: [10_000, 1000] },
  'last-write-wins retryMs': { value: 100, steps: [alone, write], expected: 'more messages' },
  'vector-clock retryMs': { value: 100, steps: [alone, write], expected: 'more messages' },
  'etcd hubs': { value: 3, steps: [write], expected: 'fewer messages' },
  'last-write-wins hubs': { value: 2, steps: [write], expected: 'more messages' },
  'vector-clock hubs': { value: 2, steps: [write], expected: 'more messages' },
  'etcd minorityNodes': bothAtLostHub,
  'last-write-wins minorityNodes': bothAtLostHub,
  'vector-clock minorityNodes': bothAtLostHub,
  'outbox retryMs': { value: 100, steps: [alone, write], expected: 'more messages' },
};

function play(system: string, steps: readonly object[], knobs: object): { sent: number; took: number } {
  const script = { system, seed: 7, nodes: 5, until: 40_000, knobs, steps };
  const { world } = runScript(parseScript(JSON.stringify(script)));
  const last = world.operations.at(-1);
  return { sent: world.counts.sent, took: (last?.returned ?? Infinity) - (last?.invoked ?? 0) };
}

test.each(Object.entries(CASES))('a script may set %s', (name, { value, steps, knobs, expected }) => {
  const [system = '', knob = ''] = name.split(' ');
  const usual = play(system, steps, { ...knobs });
  const other = play(system, steps, { ...knobs, [knob]: value });
  if (expected === 'more messages') expect(other.sent).toBeGreaterThan(usual.sent);
  else if (expected === 'fewer messages') expect(other.sent).toBeLessThan(usual.sent);
  else expect([usual.took, other.took]).toEqual(expected);
});

test('the cases cover every script-only setting', () => {
  const left = SYSTEMS.flatMap(({ id, knobs }) =>
    knobs.filter(({ forScripts }) => forScripts === true).map(({ name }) => `${id} ${name}`),
  );
  expect(left.sort()).toEqual(Object.keys(CASES).sort());
});
