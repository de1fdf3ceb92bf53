import type { Entry } from '#shared/engine/command.ts';
import { DEFAULT_NETWORK, type Header } from '#shared/engine/header.ts';
import { LEADER, type Side } from '#shared/sim/command.ts';
import { isAboutNode } from '#shared/sim/operation.ts';
import type { Script, Selector, ScriptStep } from '#shared/simulate/script.ts';
import { isFault, isFaultIn, isRepair } from '#shared/describe/fault-kinds.ts';
import { systemOf } from './system-of.ts';

export type Run = { readonly header: Header; readonly entries: readonly Entry[] };

export type RunScript = {
  readonly script: Script;
  /** Steps that did not fit. */
  readonly leftOut: number;
  readonly isShortened: boolean;
};

type Command = Entry['command'];
type Groups = Readonly<Record<string, readonly string[]>>;

/** Every request becomes a card that somebody has to tap. */
const REQUESTS_MAX = 30;
const STEPS_MAX = 100;
/** Virtual milliseconds, as is the next: enough for the timeouts of most systems. */
const PAUSE_MAX = 60_000;
const TIME_TO_FINISH = 20_000;
const MILLION = 1_000_000;

/** A free-play run as a script. With the same seed and times, a short run repeats exactly. */
export function scriptFromRun({ header, entries }: Run): RunScript {
  const firstFault = entries.findIndex(({ command }) => isFault(command));
  const groups = (firstFault === -1 ? entries : entries.slice(0, firstFault)).reduce(
    (before, { command }) => regroup(before, command),
    header.groups as Groups,
  );
  const all = stepsOf({ header, entries }, groups);
  const kept = thinOut(all).slice(0, STEPS_MAX);
  const steps = shortenPauses(kept);
  const filled = Object.entries(groups).filter(([, nodes]) => nodes.length > 0);
  const script: Script = {
    seed: header.seed,
    system: header.system,
    knobs: changedKnobs(header),
    workload: header.workload,
    nodes: header.nodes.every((node, i) => node === `n${i + 1}`) ? header.nodes.length : header.nodes,
    groups: Object.fromEntries(filled.map(([name, nodes]) => [name, [...nodes]])),
    spares: header.spares,
    stores: header.stores,
    steps,
    until: (steps.at(-1)?.at ?? 0) + TIME_TO_FINISH,
  };
  return {
    script,
    leftOut: all.length - kept.length,
    isShortened: steps.at(-1)?.at !== kept.at(-1)?.step.at,
  };
}

function changedKnobs(header: Header): Script['knobs'] {
  const known = systemOf(header)?.knobs ?? [];
  const isChanged = ([name, value]: [string, unknown]): boolean =>
    known.find((knob) => knob.name === name)?.default !== value;
  return Object.fromEntries(Object.entries(header.knobs).filter(isChanged));
}

function regroup(groups: Groups, command: Command): Groups {
  if (command.kind === 'group') return { ...groups, [command.name]: command.nodes };
  if (command.kind !== 'move') return groups;
  const others = Object.entries(groups).map(
    ([name, nodes]) => [name, nodes.filter((node) => node !== command.node)] as const,
  );
  const left: Groups = Object.fromEntries(others);
  return { ...left, [command.group]: [...(left[command.group] ?? []), command.node] };
}

type Taken = { readonly step: ScriptStep; readonly isByBot: boolean };

function stepsOf({ header, entries }: Run, named: Groups): Taken[] {
  let groups: Groups = header.groups;
  /** For each network fault, in the order of their IDs, the steps that take it back. */
  const repairs: ScriptStep[][] = [];
  // A script cannot regroup its nodes, so a group whose members have changed is spelt out.
  const select = (side: Side): Selector => {
    if ('nodes' in side) return side.nodes;
    const members = groups[side.group] ?? [];
    return members.join() === named[side.group]?.join() ? side.group : [...members];
  };
  return entries.flatMap(({ at, command, ref }) => {
    groups = regroup(groups, command);
    const steps = command.kind === 'undo' ? (repairs[command.fault - 1] ?? []) : translate(command, select);
    if (isFaultIn(command, 'cut', 'quality')) repairs.push(steps.map((step) => repairOf(step, header.nodes)));
    return steps.map((step) => ({ step: { ...step, at }, isByBot: ref === null }));
  });
}

function translate(command: Command, select: (side: Side) => Selector): ScriptStep[] {
  const at = 0;
  const links = ({ from, to, oneWay }: { from: Side; to: Side; oneWay: boolean }) =>
    oneWay ? { from: select(from), to: select(to) } : { between: [select(from), select(to)] };
  switch (command.kind) {
    case 'operate': {
      const { kind, ...request } = command.operation;
      if (!isAboutNode(kind)) return [{ at, do: kind, node: command.node, ...request }];
      return [{ at, do: kind, node: request.key, via: command.node, options: request.options }];
    }
    case 'cut':
      return [{ at, do: 'cut', ...links(command), traffic: command.traffic, flap: command.flap }];
    case 'heal':
      return [{ at, do: 'heal', ...(command.between === null ? {} : links(command.between)) }];
    case 'link': {
      const { delay, jitter, loss, duplication } = command;
      const share = (perMillion: number | undefined) =>
        perMillion === undefined ? undefined : perMillion / MILLION;
      const [from, to] = [select(command.from), select(command.to)];
      const there: ScriptStep = {
        at,
        do: 'link',
        from,
        to,
        delay,
        jitter,
        loss: share(loss),
        duplicate: share(duplication),
      };
      return command.oneWay ? [there] : [there, { ...there, from: to, to: from }];
    }
    default: {
      // These steps have the fields of their commands.
      const { kind, ...fields } = command;
      const hasStep = isFault(command) || isRepair(command) || kind === 'decide' || kind === 'timeout';
      return hasStep ? [{ at, do: kind, ...fields } as ScriptStep] : [];
    }
  }
}

function repairOf(fault: ScriptStep, nodes: readonly string[]): ScriptStep {
  const { at } = fault;
  if (fault.do === 'cut') return { at, do: 'heal', between: fault.between, from: fault.from, to: fault.to };
  if (fault.do === 'link') return { ...fault, ...DEFAULT_NETWORK, loss: 0, duplicate: 0 };
  if (fault.do !== 'isolate' || fault.node === LEADER) return { at, do: 'heal' };
  return { at, do: 'heal', between: [fault.node, nodes.filter((node) => node !== fault.node)] };
}

/** Keeps every fault and an even sample of the requests; of bots' requests only as many as people's leave room for. */
function thinOut(all: readonly Taken[]): Taken[] {
  const requests = all.filter(({ step }) => 'key' in step);
  const people = sample(
    requests.filter(({ isByBot }) => !isByBot),
    REQUESTS_MAX,
  );
  const bots = sample(
    requests.filter(({ isByBot }) => isByBot),
    REQUESTS_MAX - people.length,
  );
  const kept = new Set([...people, ...bots]);
  return all.filter((taken) => !('key' in taken.step) || kept.has(taken));
}

function sample<T>(items: readonly T[], most: number): readonly T[] {
  if (items.length <= most) return items;
  const indexes = new Set(Array.from({ length: most }, (_, i) => Math.floor((i * items.length) / most)));
  return items.filter((_, i) => indexes.has(i));
}

function shortenPauses(taken: readonly Taken[]): ScriptStep[] {
  let [previous, saved] = [0, 0];
  return taken.map(({ step }) => {
    saved += Math.max(0, step.at - previous - PAUSE_MAX);
    previous = step.at;
    return { ...step, at: step.at - saved };
  });
}
