import { onTestFinished, vi } from 'vitest';
import { strokeLabelOf } from '#client/src/pages/student/canvas/label/stroke-label.ts';
import { ownStrokesOf } from '#client/src/pages/student/canvas/node/own-strokes.ts';
import { rivalsOf } from '#client/src/pages/student/canvas/node/rivals.ts';
import { screenOf } from '#client/src/pages/student/canvas/phase-screens.ts';
import { MODES } from '#client/src/pages/student/modes/modes.ts';
import { closingScreens } from '#client/src/pages/student/node/cards.ts';
import { loadLabels } from '#client/src/pages/student/node/message-labels.ts';
import { loadRunner } from '#client/src/pages/student/parts.ts';
import { currentSituation } from '#client/src/pages/student/round/band/current-situation.ts';
import { cardContentOf } from '#client/src/pages/student/node/card/card-content.ts';
import { StudentState } from '#client/src/pages/student/state/student-state.svelte.ts';
import { cellKey, cellsIn, strokeValue } from '#shared/boards/canvas/picture.ts';
import type { Simulation } from '#shared/engine/api.ts';
import type { Command } from '#shared/engine/command.ts';
import { createSimulation } from '#shared/engine/engines.ts';
import { ENGINE_NUMBER } from '#shared/engine/number.ts';
import { compileScript } from '#shared/simulate/compile.ts';
import { flatten } from '#shared/wire/frame.ts';
import type { PaintingView } from '#shared/wire/painting.ts';
import { FakeConnection, summary } from './student-support.ts';

const FRAME_MS = 200;
const PICTURE = { number: 1, size: 7 };
export const GROUPS = { A: ['n1', 'n2', 'n3'], B: ['n4', 'n5', 'n6', 'n7'] };

const groupOf = (node: string) => (GROUPS.A.includes(node) ? 'A' : 'B');
const painterAt = (node: string) => node.replace('n', 'p');

/** Loads the canvas with its reveal, as a phone has done by the time that a round ends. */
export async function loadCanvasScreens(): Promise<void> {
  await Promise.all([MODES.load('canvas'), closingScreens()]);
  await vi.waitUntil(() => screenOf('reveal'));
}

/** A student's state at one node, which gets that node's inputs as the server would send them. */
export class CanvasPhone {
  readonly node: string;
  readonly connection = new FakeConnection();
  readonly student = new StudentState(
    'K7M2QD',
    { value: 'a-token-of-twenty-letters', isShared: false },
    () => this.connection,
  );
  inputs: unknown[] = [];
  inputsBefore = 0;
  /** Each band that it has shown, and the virtual time at which that began. */
  readonly bands: { id: string; tone: string; at: number }[] = [];

  constructor(node: string) {
    this.node = node;
    onTestFinished(() => this.student.stop());
  }

  /** Everything that the band, the label and the card are drawn from. */
  get shown() {
    const { nodeView } = this.student.seat;
    const { view } = this.student.painting;
    const strokes = ownStrokesOf(nodeView, view, []);
    const rivals = rivalsOf(nodeView, view, strokes, cellsIn([nodeView.view], view.picture));
    const round = { ...view, number: view.picture.number };
    const band = currentSituation(
      this.student,
      nodeView,
      round,
      rivals.map(({ cell }) => cell),
    );
    return structuredClone({
      ...nodeView.work,
      band,
      label: strokeLabelOf(strokes, nodeView.now),
      card: cardContentOf(nodeView, band.afterCut),
      log: nodeView.messages,
    });
  }

  /** A screen does this with every frame and every new phase. */
  look(): void {
    const { id, tone } = this.shown.band;
    if (id !== this.bands.at(-1)?.id) this.bands.push({ id, tone, at: this.student.seat.nodeView.now });
  }

  show(changes: Partial<PaintingView>): void {
    const start = { picture: PICTURE, budget: 3, isHidden: false, results: null, merge: null, votes: [] };
    const painting = { ...start, painter: painterAt(this.node), ...this.student.painting.view, ...changes };
    this.connection.say('painting', { act: 1, painting });
    this.look();
  }
}

/** Seven nodes on the canvas, three in A and four in B, and phones at some of them. */
export class CanvasCluster {
  readonly simulation: Simulation;
  readonly #phones: CanvasPhone[] = [];

  /** `shape`: other nodes, groups and settings. */
  constructor(system: string, shape = {}) {
    const script = {
      system,
      workload: 'canvas',
      groups: GROUPS,
      seed: 1,
      nodes: 7,
      until: 1,
      steps: [],
      ...shape,
    };
    this.simulation = createSimulation(compileScript(script).header);
    this.simulation.advance(3000);
    this.simulation.world.onInput = (node, input) => {
      for (const phone of this.#phones) if (phone.node === node) flatten(input, phone.inputs);
    };
  }

  async phone(node: string): Promise<CanvasPhone> {
    const { world, header, plan } = this.simulation;
    const choice = { system: header.system, knobs: plan.knobs, workload: 'canvas', nodes: [...world.nodes] };
    await loadRunner(ENGINE_NUMBER, choice);
    await loadLabels();
    const phone = new CanvasPhone(node);
    phone.inputsBefore = world.node(node).inputs;
    const seat = { run: 'life-1', mirror: world.seat(node, {}), class: summary({ group: groupOf(node) }) };
    phone.connection.say('seat', { ...choice, ...seat });
    phone.show({ phase: 'warm-up' });
    this.#phones.push(phone);
    return phone;
  }

  give(command: Command): void {
    const { simulation } = this;
    const refusal = simulation.refuse(command);
    if (refusal !== null) throw new Error(refusal);
    simulation.apply({ seq: simulation.seq + 1, at: simulation.now, command, ref: null });
  }

  /** Hands etcd's leadership to a node. */
  crown(node: string): void {
    this.give({ kind: 'operate', node, operation: { kind: 'lead', key: node } });
    this.pass(1000);
  }

  cut(): void {
    this.give({ kind: 'cut', from: { group: 'A' }, to: { group: 'B' }, oneWay: false });
    for (const phone of this.#phones) phone.show({ phase: 'paint', cutAt: this.simulation.now });
  }

  heal(): void {
    this.give({ kind: 'heal', between: null });
    for (const phone of this.#phones) phone.show({ phase: 'catch-up', cutAt: undefined });
  }

  paint(node: string, cell: number): void {
    const value = strokeValue(groupOf(node), painterAt(node));
    this.give({ kind: 'operate', node, operation: { kind: 'reserve', key: cellKey(PICTURE, cell), value } });
  }

  pass(ms: number): void {
    const { simulation } = this;
    for (let passed = 0; passed < ms; passed += FRAME_MS) {
      simulation.advance(simulation.now + FRAME_MS);
      for (const phone of this.#phones) {
        const { inputs, inputsBefore: before } = phone;
        phone.connection.say('frame', { run: 'life-1', now: simulation.now, before, inputs, report: false });
        phone.look();
        phone.inputs = [];
        phone.inputsBefore = simulation.world.node(phone.node).inputs;
      }
    }
  }
}
