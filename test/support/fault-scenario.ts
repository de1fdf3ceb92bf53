import { randomAt, randomBelow } from '#shared/base/random.ts';
import type { Simulation } from '#shared/engine/api.ts';
import type { Command, Entry } from '#shared/engine/command.ts';
import { createSimulation, currentEngine } from '#shared/engine/engines.ts';
import type { Header } from '#shared/engine/header.ts';
import type { OperationRequest } from '#shared/sim/operation.ts';
import { compileScript } from '#shared/simulate/compile.ts';
import type { System } from '#shared/systems/system.ts';

/** A random round of free play: faults, requests from most groups, a heal, and some more requests. */
export type FaultScenario = {
  readonly header: Header;
  /** In order. */
  readonly entries: readonly Entry[];
  /** The first fault, the heal with its restarts, and the end. Virtual milliseconds. */
  readonly faultAt: number;
  readonly healAt: number;
  readonly until: number;
  /** For the message of a failed assertion. */
  readonly description: string;
};

export const SYSTEM_IDS: readonly string[] = currentEngine.systems.map(({ id }) => id);
export const SCENARIO_KEYS = ['colour', 'size', 'shape'];

/** The options that decide which nodes a request needs. */
const ROUTING_OPTIONS = [
  ...['consistency', 'consistentRead', 'sync', 'from', 'timeline', 'readonly', 'requireLeader'],
  ...['w', 'dw', 'pw', 'r', 'pr', 'readConcern', 'readPreference'],
];
const [FAULT_AT, SECOND_FAULT_AT, HEAL_AT, UNTIL] = [6000, 26_000, 46_000, 60_000];

export class Dice {
  readonly #seed: number;
  #draws = 0;

  constructor(seed: number) {
    this.#seed = seed;
  }

  below(count: number): number {
    return randomBelow(randomAt(this.#seed, this.#draws++), count);
  }

  pick<T>(items: readonly T[]): T {
    return items[this.below(items.length)];
  }
}

/** The same system and seed give the same scenario. `knobs`: settings other than the defaults. */
export function drawScenario(systemId: string, seed: number, knobs: object = {}): FaultScenario {
  const dice = new Dice(100 * seed + SYSTEM_IDS.indexOf(systemId));
  const header = drawHeader(systemId, seed, knobs, dice);
  const faults = [
    { at: FAULT_AT, command: drawFault(header, dice) },
    ...(dice.below(2) === 0 ? [{ at: FAULT_AT, command: drawFault(header, dice) }] : []),
    ...(dice.below(3) === 0 ? [{ at: SECOND_FAULT_AT, command: drawFault(header, dice) }] : []),
  ].filter(({ command }, i, all) => {
    return command.kind !== 'crash' || all.findIndex((other) => other.command.kind === 'crash') === i;
  });
  const repairs: Command[] = [
    { kind: 'heal', between: null },
    ...faults.flatMap(({ command }): Command[] =>
      command.kind === 'crash' ? [{ kind: 'restart', node: command.node }] : [],
    ),
  ];
  const steps = [
    ...faults,
    ...repairs.map((command) => ({ at: HEAL_AT, command })),
    ...drawRequests(header, dice),
  ].sort((a, b) => a.at - b.at);
  return {
    header,
    entries: steps.map((step, i) => ({ ...step, seq: i + 1, ref: null })),
    faultAt: FAULT_AT,
    healAt: HEAL_AT,
    until: UNTIL,
    description: JSON.stringify({ system: systemId, seed, groups: header.groups, faults }),
  };
}

/** Plays up to `until`. `look` is called after each entry, and at least every `everyMs`. */
export function playScenario(
  { header, entries, until }: Pick<FaultScenario, 'header' | 'entries' | 'until'>,
  look: (simulation: Simulation, entry: Entry | null) => void = () => undefined,
  everyMs = 1000,
): Simulation {
  const simulation = createSimulation(header);
  const advanceTo = (time: number): void => {
    while (simulation.now + everyMs < time) {
      simulation.advance(simulation.now + everyMs);
      look(simulation, null);
    }
    simulation.advance(time);
  };
  for (const entry of entries.filter(({ at }) => at <= until)) {
    advanceTo(entry.at);
    const refusal = simulation.refuse(entry.command);
    if (refusal !== null) throw new Error(refusal);
    simulation.apply(entry);
    look(simulation, entry);
  }
  advanceTo(until);
  look(simulation, null);
  return simulation;
}

function drawHeader(system: string, seed: number, knobs: object, dice: Dice): Header {
  const nodes = 6 + dice.below(4);
  const names = ['A', 'B', 'C', 'D'].slice(0, 2 + dice.below(3));
  const groups = Object.fromEntries(names.map((name): [string, string[]] => [name, []]));
  for (let i = 0; i < nodes; i++) groups[names[i] ?? dice.pick(names)].push(`n${i + 1}`);
  const script = { system, workload: 'key-value', knobs, groups, seed, nodes, until: 1, steps: [] };
  return compileScript(script).header;
}

function drawFault({ groups, nodes }: Header, dice: Dice): Command {
  const name = dice.pick(Object.keys(groups));
  const from = { group: name };
  const to = { group: dice.pick(Object.keys(groups).filter((other) => other !== name)) };
  const cut = { kind: 'cut', from, to, oneWay: false } as const;
  const cutOff = { ...cut, to: { nodes: nodes.filter((node) => !groups[name].includes(node)) } };
  return dice.pick<Command>([
    ...[cut, cut, cut, cutOff, cutOff],
    { ...cut, oneWay: true },
    { ...cut, flap: { down: 3000, up: 1500 } },
    { kind: 'isolate', node: dice.pick(nodes) },
    { kind: 'crash', node: dice.pick(nodes), disk: 'kept' },
    { kind: 'link', from, to, oneWay: false, delay: dice.pick([400, 2000]) },
  ]);
}

/** Some groups send nothing. Each of the others keeps to its own options, or to the defaults. */
function drawRequests(header: Header, dice: Dice): { at: number; command: Command }[] {
  const system = currentEngine.systems.find(({ id }) => id === header.system);
  const keys = SCENARIO_KEYS.slice(0, 1 + dice.below(SCENARIO_KEYS.length));
  const senders = Object.values(header.groups).filter((_, i) => i === 0 || dice.below(5) > 0);
  let values = 0;
  return senders.flatMap((nodes) => {
    const options = { read: drawOptions(system, 'read', dice), write: drawOptions(system, 'write', dice) };
    const steps = [];
    for (let at = 4001 + dice.below(1000); at < UNTIL - 2000; at += 500 + dice.below(5000)) {
      const kind = dice.below(3) === 0 ? 'read' : 'write';
      const value = kind === 'write' && { value: `v${++values}` };
      const operation = { kind, key: dice.pick(keys), ...value, ...options[kind] };
      steps.push({ at, command: { kind: 'operate', node: dice.pick(nodes), operation } });
    }
    return steps;
  });
}

function drawOptions(system: System, kind: 'read' | 'write', dice: Dice): Pick<OperationRequest, 'options'> {
  const offered = system.options.filter(
    ({ name, kinds }) => ROUTING_OPTIONS.includes(name) && kinds.includes(kind),
  );
  if (offered.length === 0 || dice.below(2) === 0) return {};
  const option = dice.pick(offered);
  return { options: { [option.name]: dice.pick(option.kind === 'choice' ? option.choices : [1, 2, 3]) } };
}
