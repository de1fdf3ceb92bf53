import { randomAt } from '#shared/base/random.ts';
import type { Driver } from '#shared/sim/driver.ts';
import type { Input, Output, Protocol, ProtocolTypes } from '#shared/sim/protocol.ts';

/** How often each node speaks, in milliseconds. */
const SPEAKS_EVERY = 750;

type State = { readonly self: string; readonly nodes: readonly string[]; heard: number };

/** Nodes that talk to one another at random, for a picture with a known number of messages in flight. */
export const gossip: Protocol = {
  name: 'gossip',
  channel: 'datagram',
  connections: false,
  init: (config): State => ({ self: config.self, nodes: config.nodes, heard: 0 }),
  step: (state, input, { random }) => ({ saves: false, outputs: talk(state as State, input.kind, random) }),
  durable: () => null,
  view: (given) => ({
    // Some nodes change what they are now and then, as in a real run.
    role: (given as State).heard % 40 === 39 ? 'candidate' : 'follower',
    term: 1,
    leader: null,
    data: {},
    facts: [],
  }),
  describeMessage: () => 'gossip',
  describeState: () => 'talking',
};

function talk(state: State, input: Input<ProtocolTypes>['kind'], random: number): Output<ProtocolTypes>[] {
  if (input === 'message') state.heard++;
  if (input === 'start') return [{ kind: 'set-timer', timer: 'speak', after: random % SPEAKS_EVERY }];
  if (input !== 'timer') return [];
  const to = state.nodes[randomAt(random, 1) % state.nodes.length] ?? state.self;
  const again = { kind: 'set-timer', timer: 'speak', after: SPEAKS_EVERY } as const;
  if (to === state.self) return [again];
  const kind = ['heartbeat', 'vote', 'put', 'put-ok'][randomAt(random, 2) % 4] ?? 'put';
  return [again, { kind: 'send', to, message: { kind } }];
}

export const silent: Driver = {
  init: () => ({}),
  step: () => [],
  refused: 'refused',
  interrupted: 'interrupted',
  describeRequest: () => '',
  describeReply: () => '',
};
