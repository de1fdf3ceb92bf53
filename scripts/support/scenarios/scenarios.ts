import type { ClusterCommand, Side } from '#shared/sim/command.ts';
import type { NodeId } from '#shared/sim/operation.ts';

/**
 * The nodes of a run by the part they play. First comes the decider: the leader, the master of the keys, the first node
 * of the preference list. In rings the other owners follow, then the rest.
 */
export type Cast = readonly NodeId[];

/** A client, and the place of its node in the cast. */
export type Client = { readonly name: string; readonly place: number };

/** One way to break a cluster. */
export type Scenario = {
  readonly id: string;
  /** One sentence on what happens, naming the clients. */
  readonly text: string;
  readonly nodes: number;
  /** In the order in which they ask: who may expect an answer first. */
  readonly clients: readonly Client[];
  readonly start: (cast: Cast) => readonly ClusterCommand[];
  readonly end: (cast: Cast) => readonly ClusterCommand[];
};

/** The scenarios S1 to S9 that the behaviour of real systems is usually told by. Places count from 0. */
export const SCENARIOS: readonly Scenario[] = [
  {
    id: 'S1',
    text: 'Partition into three nodes and two. The decider (in rings, two of the three owners) is on the larger side.',
    nodes: 5,
    clients: [client('majority', 0), client('minority', 2)],
    start: (cast) => [cutOff(cast, [2, 4])],
    end: () => [HEAL],
  },
  {
    id: 'S2',
    text: 'Partition into three nodes and two. The decider (in rings, two of the three owners) is on the smaller side.',
    nodes: 5,
    clients: [client('majority', 2), client('minority', 0)],
    start: (cast) => [cutOff(cast, [0, 1])],
    end: () => [HEAL],
  },
  {
    id: 'S3',
    text: 'Partition into two equal halves.',
    nodes: 4,
    clients: [client('first two', 0), client('other two', 2)],
    start: (cast) => [cutOff(cast, [0, 1])],
    end: () => [HEAL],
  },
  {
    id: 'S4',
    text: 'The decider is isolated from the other four nodes.',
    nodes: 5,
    clients: [client('others', 1), client('decider', 0)],
    start: (cast) => [cutOff(cast, [0])],
    end: () => [HEAL],
  },
  {
    id: 'S5a',
    text: 'One-way partition: the decider can receive but not send.',
    nodes: 5,
    clients: [client('others', 1), client('decider', 0)],
    start: (cast) => [oneWay(cast, [0], [1, 2, 3, 4, 5])],
    end: () => [HEAL],
  },
  {
    id: 'S5b',
    text: 'One-way partition: the decider can send but not receive.',
    nodes: 5,
    clients: [client('others', 1), client('decider', 0)],
    start: (cast) => [oneWay(cast, [1, 2, 3, 4, 5], [0])],
    end: () => [HEAL],
  },
  {
    id: 'S5c',
    text: 'One-way partition: messages from the decider (the sender) to one node (the receiver) are lost. All other links are up.',
    nodes: 5,
    clients: [client('others', 1), client('sender', 0), client('receiver', 2)],
    start: (cast) => [oneWay(cast, [0], [2])],
    end: () => [HEAL],
  },
  {
    id: 'S6',
    text: 'Bridge: A is the decider. B can reach A and C, which cannot reach each other.',
    nodes: 3,
    clients: [client('B', 1), client('A', 0), client('C', 2)],
    start: (cast) => [{ kind: 'cut', from: some(cast, [0]), to: some(cast, [2]), oneWay: false }],
    end: () => [HEAL],
  },
  {
    id: 'S6′',
    text: 'Star: every node can reach only the hub, which is not the decider.',
    nodes: 5,
    clients: [client('hub', 1), client('decider', 0), client('spoke', 2)],
    start: (cast) => [
      { kind: 'shape', shape: 'star', nodes: [at(cast, 1), ...cast.filter((_, i) => i !== 1)] },
    ],
    end: () => [HEAL],
  },
  {
    id: 'S7',
    text: 'The decider crashes and is restarted.',
    nodes: 5,
    clients: [client('others', 1), client('crashed', 0)],
    start: (cast) => [{ kind: 'crash', node: at(cast, 0), disk: 'kept' }],
    end: (cast) => [{ kind: 'restart', node: at(cast, 0) }],
  },
  {
    id: 'S8',
    text: 'Slow links: messages to or from the decider take 200 ms instead of 10.',
    nodes: 5,
    clients: [client('others', 1), client('slow', 0)],
    start: (cast) => [slow(cast, 200)],
    end: (cast) => [slow(cast, 10)],
  },
  {
    id: 'S9',
    text: 'Clock skew: the decider’s clock is an hour ahead. No link is cut.',
    nodes: 5,
    clients: [client('ahead', 0), client('others', 1)],
    start: (cast) => [{ kind: 'skew', node: at(cast, 0), offset: 3_600_000 }],
    end: (cast) => [{ kind: 'skew', node: at(cast, 0), offset: 0 }],
  },
];

const HEAL: ClusterCommand = { kind: 'heal', between: null };

function client(name: string, place: number): Client {
  return { name, place };
}

/** Cuts these from all others, both ways. */
function cutOff(cast: Cast, places: readonly number[]): ClusterCommand {
  const others = cast.map((_, place) => place).filter((place) => !places.includes(place));
  return { kind: 'cut', from: some(cast, places), to: some(cast, others), oneWay: false };
}

function oneWay(cast: Cast, from: readonly number[], to: readonly number[]): ClusterCommand {
  return { kind: 'cut', from: some(cast, from), to: some(cast, to), oneWay: true };
}

function slow(cast: Cast, delay: number): ClusterCommand {
  return { kind: 'link', from: some(cast, [0]), to: some(cast, [1, 2, 3, 4, 5]), oneWay: false, delay };
}

/** The nodes at these places, of those that there are: only some clusters have a sixth. */
function some(cast: Cast, places: readonly number[]): Side {
  return { nodes: cast.filter((_, place) => places.includes(place)) };
}

function at(cast: Cast, place: number): NodeId {
  const node = cast[place];
  if (node === undefined) throw new Error(`a cast of ${cast.length} has no place ${place}`);
  return node;
}
