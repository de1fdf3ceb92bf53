import type { ClusterCommand, Side } from '../sim/command.ts';

export type RepairCommand = Extract<ClusterCommand, { kind: 'heal' | 'undo' | 'restart' | 'resume' }>;

/** Defined by exclusion, so that a new command does not compile until it is listed here or in the table. */
export type FaultCommand = Exclude<
  ClusterCommand,
  RepairCommand | { kind: 'operate' | 'decide' | 'timeout' | 'group' | 'move' }
>;

/** `cut` blocks links, `quality` makes them slow or lossy, `stop` takes a node down, and `clock` sets its clock wrong. */
export type FaultCategory = 'cut' | 'quality' | 'stop' | 'clock';

type FaultOf<K extends FaultCommand['kind']> = Extract<FaultCommand, { kind: K }>;

type NodeRepair = Extract<ClusterCommand, { kind: 'restart' | 'resume' | 'skew' }>;

type FaultRule<F> = {
  readonly category: FaultCategory;
  /** How a timeline marks it. */
  readonly symbol: 'cut' | 'crash' | 'fault';
  /** What ends it. `undo`: the command of that name, with the ID that the network gave the fault. */
  readonly repair: 'undo' | ((fault: F) => NodeRepair);
  /** Its default caption in a lesson. */
  readonly caption: (fault: F) => string;
};

const CUT = { category: 'cut', symbol: 'cut', repair: 'undo' } as const;
const CLOCK = {
  category: 'clock',
  symbol: 'fault',
  repair: ({ node }: FaultOf<'skew' | 'jump'>): NodeRepair => ({ kind: 'skew', node, offset: 0 }),
  caption: ({ node }: FaultOf<'skew' | 'jump'>) => `The clock of ${node} changes.`,
} as const;

const FAULT_KINDS = {
  cut: {
    ...CUT,
    caption: ({ from, to, oneWay }) =>
      oneWay
        ? `Messages from ${sideName(from)} no longer reach ${sideName(to)}.`
        : `A network partition separates ${sideName(from)} from ${sideName(to)}.`,
  },
  isolate: {
    ...CUT,
    caption: ({ node }) => `A network partition isolates ${node === 'leader' ? 'the leader' : node}.`,
  },
  shape: { ...CUT, caption: () => 'Some links are cut.' },
  sever: { ...CUT, caption: () => 'Some links are cut.' },
  link: {
    category: 'quality',
    symbol: 'fault',
    repair: 'undo',
    caption: ({ from, to }) => `The link from ${sideName(from)} to ${sideName(to)} changes in quality.`,
  },
  crash: {
    category: 'stop',
    symbol: 'crash',
    repair: ({ node }) => ({ kind: 'restart', node }),
    caption: ({ node, disk }) =>
      disk === 'lost' ? `${node} crashes and loses its disk.` : `${node} crashes.`,
  },
  pause: {
    category: 'stop',
    symbol: 'fault',
    repair: ({ node }) => ({ kind: 'resume', node }),
    caption: ({ node }) => `${node} freezes.`,
  },
  skew: CLOCK,
  jump: CLOCK,
} as const satisfies { readonly [K in FaultCommand['kind']]: FaultRule<FaultOf<K>> };

const REPAIR_CAPTIONS: {
  readonly [K in RepairCommand['kind']]: (repair: Extract<RepairCommand, { kind: K }>) => string;
} = {
  heal({ between }) {
    if (between === null) return 'The links work again.';
    const [from, to] = [sideName(between.from), sideName(between.to)];
    return between.oneWay
      ? `Messages from ${from} reach ${to} again.`
      : `The link between ${from} and ${to} works again.`;
  },
  undo: () => 'One network fault ends.',
  restart: ({ node }) => `${node} restarts.`,
  resume: ({ node }) => `${node} wakes up.`,
};

type Kinded = { readonly kind: string };
type KindIn<C extends FaultCategory> = {
  [K in FaultCommand['kind']]: (typeof FAULT_KINDS)[K]['category'] extends C ? K : never;
}[FaultCommand['kind']];

export function isFault<T extends Kinded>(command: T): command is Extract<T, Pick<FaultCommand, 'kind'>> {
  return Object.hasOwn(FAULT_KINDS, command.kind);
}

export function isRepair<T extends Kinded>(command: T): command is Extract<T, Pick<RepairCommand, 'kind'>> {
  return Object.hasOwn(REPAIR_CAPTIONS, command.kind);
}

/** Whether a command, or a fault in force, is of one of these categories. */
export function isFaultIn<T extends Kinded, C extends FaultCategory>(
  command: T,
  ...categories: readonly C[]
): command is Extract<T, { kind: KindIn<C> }> {
  const rules: Readonly<Record<string, { readonly category: string } | undefined>> = FAULT_KINDS;
  return categories.some((category) => rules[command.kind]?.category === category);
}

export function faultRuleOf(fault: FaultCommand): FaultRule<FaultCommand> {
  // TypeScript cannot tell that the entry and the fault have the same kind.
  return FAULT_KINDS[fault.kind] as FaultRule<FaultCommand>;
}

export function repairCaption(repair: RepairCommand): string {
  return (REPAIR_CAPTIONS[repair.kind] as (repair: RepairCommand) => string)(repair);
}

function sideName(side: Side): string {
  return 'group' in side ? `group ${side.group}` : side.nodes.join(', ');
}
