import type { Command } from '../../../../shared/engine/command.ts';
import type { Simulation } from '../../../../shared/engine/api.ts';
import { createSimulation } from '../../../../shared/engine/engines.ts';
import { sceneOf, type Scene } from '../../../../shared/scene/scene.ts';
import { Trace } from '../../../../shared/scene/story/trace.ts';
import { compileScript } from '../../../../shared/simulate/compile.ts';

export type DemoSide = 'A' | 'B';

/** What the demonstration has come to. */
export type DemoPhase = 'agreed' | 'spreading' | 'cut' | 'split' | 'healing' | 'overwritten';

export type DemoView = {
  readonly phase: DemoPhase;
  readonly isCut: boolean;
  readonly sides: readonly {
    readonly name: DemoSide;
    /** What its first node holds. */
    readonly value: string;
    /** The colour that this side would write next. */
    readonly next: string;
  }[];
  readonly scene: Scene;
  /** A confirmed write that the last repair discarded. */
  readonly overwritten: string | null;
};

const GROUPS = { A: ['n1', 'n2'], B: ['n3', 'n4'] } as const;
const COLOURS = { A: ['blue', 'purple'], B: ['green', 'gold'] } as const;
const KEY = 'colour';
const [A, B] = [{ group: 'A' }, { group: 'B' }];
/** Each write is seen to its end before the next begins. Milliseconds, as is the next. */
const WRITE_AFTER_CUT = { A: 500, B: 2200 };
/** Long enough for every retry to get through. */
const SETTLES_WITHIN = 4000;

/** The start page's cluster: four nodes of the real last-write-wins system, in two groups. */
export class DemoCluster {
  readonly #simulation: Simulation;
  #planned: { readonly at: number; readonly side: DemoSide }[] = [];
  readonly #trace: Trace;
  #busyUntil = 0;
  /** When the visitor last acted. The picture shows what has happened since. */
  #actedAt = SETTLES_WITHIN;
  /** What the sides held when the link was last repaired; forgotten at the next action. */
  #conflict: readonly string[] = [];

  constructor() {
    const groups = { A: [...GROUPS.A], B: [...GROUPS.B] };
    const script = { seed: 1, system: 'last-write-wins', nodes: 4, groups, steps: [], until: 0 };
    this.#simulation = createSimulation(compileScript(script).header);
    this.#apply({ kind: 'operate', node: 'n1', operation: { kind: 'write', key: KEY, value: 'red' } });
    this.#simulation.advance(SETTLES_WITHIN);
    this.#trace = Trace.attach(this.#simulation);
  }

  /** Whether time has to pass for the picture to catch up with the last action. */
  get isBusy(): boolean {
    return this.#simulation.now < this.#busyUntil;
  }

  /** After a cut, a client on each side writes, so that one press is enough to see a split brain. */
  toggleLink(): void {
    const { now } = this.#simulation;
    this.#actedAt = now;
    if (this.#isCut()) {
      this.#apply({ kind: 'heal', between: null });
      this.#planned = [];
      this.#conflict = [...new Set([this.#valueAt('n1'), this.#valueAt('n4')])];
    } else {
      this.#apply({ kind: 'cut', from: A, to: B, oneWay: false });
      this.#planned = (['A', 'B'] as const).map((side) => ({ at: now + WRITE_AFTER_CUT[side], side }));
    }
  }

  write(side: DemoSide): void {
    this.#actedAt = this.#simulation.now;
    this.#write(side);
  }

  #write(side: DemoSide): void {
    const operation = { kind: 'write', key: KEY, value: this.#nextColour(side) } as const;
    this.#apply({ kind: 'operate', node: writerOf(side), operation });
  }

  advance(milliseconds: number): void {
    this.#simulation.advance(this.#simulation.now + milliseconds);
    const due = this.#planned.filter(({ at }) => at <= this.#simulation.now);
    this.#planned = this.#planned.filter((write) => !due.includes(write));
    for (const { side } of due) this.#write(side);
  }

  get view(): DemoView {
    const sides = (['A', 'B'] as const).map((name) => ({
      name,
      value: this.#valueAt(GROUPS[name][0]),
      next: this.#nextColour(name),
    }));
    const values = new Set(this.#simulation.world.nodes.map((node) => this.#valueAt(node)));
    const overwritten = this.#conflict.find((value) => !values.has(value)) ?? null;
    const phase = this.#phase(values.size === 1, overwritten !== null);
    const scene = sceneOf(
      this.#simulation,
      {
        view: { kind: 'copies', keys: [KEY], messages: { hide: ['ok'] } },
        focus: [],
        since: this.#actedAt,
        labels: {},
        requests: [],
        planned: [],
      },
      this.#trace,
    );
    return { phase, isCut: this.#isCut(), sides, scene, overwritten };
  }

  #phase(isAgreed: boolean, isOverwritten: boolean): DemoPhase {
    if (this.#isCut()) return isAgreed || this.#planned.length > 0 ? 'cut' : 'split';
    if (isAgreed) return isOverwritten ? 'overwritten' : 'agreed';
    return this.#conflict.length > 1 ? 'healing' : 'spreading';
  }

  #apply(command: Command): void {
    const { seq, now } = this.#simulation;
    this.#simulation.apply({ seq: seq + 1, at: now, command, ref: null });
    this.#busyUntil = now + SETTLES_WITHIN;
    this.#conflict = [];
  }

  #nextColour(side: DemoSide): string {
    const [first, second] = COLOURS[side];
    return this.#valueAt(writerOf(side)) === first ? second : first;
  }

  #valueAt(node: string): string {
    return String(this.#simulation.world.view(node).data[KEY]?.values[0] ?? '');
  }

  #isCut(): boolean {
    return this.#simulation.world.isCut('n1', 'n4');
  }
}

function writerOf(side: DemoSide): string {
  return side === 'A' ? 'n1' : 'n4';
}
