import { seconds } from '../../../text/faults.ts';
import type { Traffic } from '#shared/sim/command.ts';
import type { CauseName } from '#shared/simulate/causes.ts';
import type { DistanceName } from '#shared/simulate/distances.ts';

/** Text for the fault panel. Each fault has a sentence on the real failure that it models. */
export const faultWords = {
  activeFaults: 'Current faults',
  none: 'No faults. Every link is up and every node is running.',
  since: (ms: number): string => `since ${seconds(ms)}`,
  undo: 'Undo',
  undoNamed: (fault: string): string => `Undo: ${fault}`,
  undoEvery: 'Undo all faults',
  kinds: 'What to cut',
  kind: {
    shape: 'Shapes',
    cause: 'Causes',
    members: 'Members',
  },
  cut: {
    models:
      'A cut is a network partition, as caused by a broken cable, a failed switch or a bad firewall rule. No messages get across, and no node is notified.',
    chooseFirst: 'Choose two or more groups',
    choose: 'Groups to separate',
    node: 'single nodes',
    between: 'From each other',
    split: 'From all others',
    splitModels: 'The chosen groups are cut off from all others, like a room that loses its uplink.',
    oneWay: 'One way only',
    oneWayModels:
      'Messages are dropped in one direction only, as when a firewall blocks incoming traffic but allows outgoing traffic.',
    advanced: 'Advanced',
    traffic: 'Traffic to drop',
    traffics: {
      all: 'everything',
      clients: 'requests from clients',
      replicas: 'messages between replicas',
    } satisfies Record<Traffic | 'all', string>,
    trafficModels: {
      clients: 'Models a firewall that allows only the cluster port.',
      replicas: 'Models a firewall that allows clients but blocks the cluster port.',
    } satisfies Record<Traffic, string>,
    direction: 'Direction of the dropped messages',
    from: 'from',
    to: 'to',
    swap: 'Reverse',
    doCut: (what: string): string => `Cut ${what}`,
    doHeal: (what: string): string => `Heal ${what}`,
    needMoreGroups: 'There is only one group. Create another under Groups, or isolate a single node below.',
  },
  shape: {
    cutInto: (shape: string): string => `Cut into ${shape}`,
    first: 'First node (the bridge or the hub)',
    sides: 'Number of sides',
  },
  flap: {
    label: 'Flapping',
    down: 'down',
    up: 'up',
    unit: 's',
    models: 'Flapping models a loose cable, or a route that is repeatedly withdrawn and announced.',
  },
  isolate: {
    title: 'Isolate one node',
    node: 'Node',
    button: 'Isolate',
    leader: 'Isolate the leader',
    noLeader: 'There is no leader at the moment.',
  },
  members: {
    title: 'Members',
    models:
      'An administrator adds and removes nodes with a command. The system may accept or reject the change.',
    now: (voters: readonly string[]): string =>
      `Voting members: ${voters.length <= 12 ? voters.join(' ') : voters.length}.`,
    node: 'Which node',
    via: 'Run the command at',
    join: (node: string): string => `Add ${node}`,
    leave: (node: string): string => `Remove ${node}`,
    lead: (node: string): string => `Make ${node} leader`,
  },
  quality: {
    models: 'Delay, jitter, loss and duplication model a network that is still connected but unreliable.',
    from: 'From',
    to: 'To',
    oneWay: 'This direction only',
    delay: 'Delay',
    delayModels: 'Distance: every message takes this long.',
    jitter: 'Jitter',
    jitterModels: 'Congestion: a random extra delay of up to this much.',
    loss: 'Loss',
    lossModels: 'Weak Wi-Fi or overloaded routers: this share of messages never arrives.',
    duplication: 'Duplication',
    duplicationModels: 'Retransmission: this share of messages arrives twice.',
    ms: 'ms',
    percent: '%',
    set: 'Apply to these links',
    empty: 'Fill in at least one of the four fields.',
    sameSides: 'Choose two different sides.',
    groups: 'Groups',
    nodes: 'Nodes',
  },
} as const;

type Named = { readonly name: string; readonly models: string };

/** Real causes of network failures, and how each is simulated. */
export const causeWords = {
  intro: 'Each button simulates a real failure. You can undo it like any other fault.',
  at: 'Group',
  between: (group: string): string => `Between ${group} and`,
  atTitle: 'Within one group',
  betweenTitle: 'Between two groups',
  needTwo: 'There is only one group. Create another under Groups.',
  doNamed: (cause: string, where: string): string => `${cause}: ${where}`,
  causes: {
    'data-centre-outage': {
      name: 'Data-centre outage',
      models: 'The power fails and every machine in the group stops. Data on disk survives the restart.',
    },
    'switch-failure': {
      name: 'Switch failure',
      models:
        'The machines in the rack keep running, but each is isolated: they can’t even reach each other.',
    },
    'dns-failure': {
      name: 'DNS failure',
      models: 'Clients in the group can no longer resolve server names. Replicas can still reach each other.',
    },
    misconfiguration: {
      name: 'Misconfiguration',
      models: 'A new firewall rule omits the cluster port: clients get through, but replicas don’t.',
    },
    'undersea-cable-cut': {
      name: 'Undersea cable cut',
      models: 'The only cable between two regions breaks. Both keep running but can’t reach each other.',
    },
    'firewall-rule': {
      name: 'Firewall rule',
      models: 'Messages from the first group to the second are dropped. The other direction still works.',
    },
    congestion: {
      name: 'Congestion',
      models: 'The network is overloaded: 200 to 600 ms of delay, and 2 % of the messages are dropped.',
    },
  } satisfies Record<CauseName, Named>,
} as const;

export const distanceWords = {
  title: 'Distances between the groups',
  intro:
    'Nothing fails, but everything takes longer. How much longer depends on which nodes the system waits for.',
  distances: {
    'one-rack': { name: 'One rack', models: 'All nodes share one switch: about 1 ms one way.' },
    'one-region': {
      name: 'One region',
      models: 'Availability zones in one city: 1 ms one way within a group, 2 ms between groups.',
    },
    'us-eu-asia': {
      name: 'US – EU – Asia',
      models: 'Three continents, in the order of the groups: 40, 75 and 110 ms one way between them.',
    },
  } satisfies Record<DistanceName, Named>,
} as const;
