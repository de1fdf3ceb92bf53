import { narrate } from '#shared/analysis/narrative/narrate.ts';
import { NO_NARRATIVE, type Line, type Narrative } from '#shared/analysis/narrative/model.ts';
import { assess } from '#shared/analysis/situation.ts';
import type { Simulation } from '#shared/engine/api.ts';
import type { Command, Entry } from '#shared/engine/command.ts';
import { createSimulation } from '#shared/engine/engines.ts';
import type { OperationKind } from '#shared/sim/operation.ts';
import { compileScript } from '#shared/simulate/compile.ts';
import { nextMove, type NextMove } from '#shared/teaching/guidance/next-move.ts';
import { factText } from '#client/src/text/narrative/fact-text.ts';

const LOOK_MS = 250;

export const CUT: Command = { kind: 'cut', from: { group: 'A' }, to: { group: 'B' }, oneWay: false };
export const HEAL: Command = { kind: 'heal', between: null };

export function request(node: string, kind: OperationKind, key: string, value: string): Command {
  return { kind: 'operate', node, operation: { kind, key, value } };
}

function commandsOf(move: NextMove | null): readonly Command[] {
  if (move?.kind === 'cut' || move?.kind === 'again') return [CUT];
  if (move?.kind === 'heal') return [HEAL];
  return move !== null && 'commands' in move ? move.commands : [];
}

/** A cluster with groups A (n1, n2) and B (n3 to n5) that is narrated as it runs, like a live class. */
export class GuidedRun {
  readonly simulation: Simulation;
  readonly entries: Entry[] = [];
  narrative: Narrative = NO_NARRATIVE;
  /** Called with each new line, while the simulation is at its moment. */
  onLine: (line: Line) => void = () => undefined;

  constructor(system: string, workload: string, knobs: object = {}) {
    const groups = { A: ['n1', 'n2'], B: ['n3', 'n4', 'n5'] };
    const { header } = compileScript({
      system,
      workload,
      knobs,
      groups,
      seed: 1,
      nodes: 5,
      until: 1,
      steps: [],
    });
    this.simulation = createSimulation(header);
    this.#look();
  }

  get text(): string {
    const line = this.narrative.lines.at(-1);
    return line === undefined ? '' : factText(line.fact);
  }

  get move(): NextMove | null {
    return nextMove(this.narrative, this.simulation, assess(this.simulation));
  }

  get script() {
    return { header: this.simulation.header, entries: this.entries, until: this.simulation.now };
  }

  give(...commands: readonly Command[]): this {
    for (const command of commands) {
      const refusal = this.simulation.refuse(command);
      if (refusal !== null) throw new Error(refusal);
      const entry = { seq: this.simulation.seq + 1, at: this.simulation.now, command, ref: null };
      this.entries.push(entry);
      this.simulation.apply(entry);
      this.#look();
    }
    return this;
  }

  wait(ms: number): this {
    for (let waited = 0; waited < ms; waited += LOOK_MS) {
      this.simulation.advance(this.simulation.now + LOOK_MS);
      this.#look();
    }
    return this;
  }

  /** Makes the suggested move and lets a second pass. */
  step(): void {
    const { move } = this;
    if (this.simulation.now > 240_000) throw new Error(`stuck at: ${JSON.stringify(move)}`);
    this.give(...commandsOf(move)).wait(1000);
  }

  /** Presses the suggested move until one of these kinds comes up, and returns the kinds that it pressed. */
  followUntil(...kinds: readonly NextMove['kind'][]): string[] {
    const pressed: string[] = [];
    for (let move = this.move; move !== null && !kinds.includes(move.kind); move = this.move) {
      if (commandsOf(move).length > 0) pressed.push(move.kind);
      this.step();
    }
    return pressed;
  }

  #look(): void {
    const last = this.narrative.lines.at(-1);
    this.narrative = narrate(this.narrative, this.simulation, assess(this.simulation));
    const line = this.narrative.lines.at(-1);
    if (line !== undefined && line !== last) this.onLine(line);
  }
}
