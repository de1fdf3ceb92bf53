import { valuesOf } from '#shared/describe/values.ts';
import type { Simulation } from '#shared/engine/simulation.ts';
import type { ClusterCommand } from '#shared/sim/command.ts';
import type { NodeId, OperationRecord, OperationRequest } from '#shared/sim/operation.ts';
import type { Cast, Client, Scenario } from './scenarios.ts';
import { openStage } from './stage.ts';
import type { Subject } from './subjects.ts';

/** A client's operations soon after the fault or much later, and all clients' reads of those keys after the heal. */
export type Probe = {
  readonly read: OperationRecord;
  /** Under a key that only this client writes, and under one that all clients write. */
  readonly alone: Written;
  readonly shared: Written;
};

export type Written = { readonly write: OperationRecord; readonly after: readonly OperationRecord[] };

/** A client and its operations, soon after the fault and late. */
export type Witness = { readonly client: Client; readonly soon: Probe; readonly late: Probe };

export type When = 'soon' | 'late';

/** A scenario played with a subject. */
export type Played = {
  readonly subject: Subject;
  readonly witnesses: readonly Witness[];
};

/** How long after the fault clients ask. */
const SOON = 1000;
const LATE = 90_000;

/** Virtual milliseconds. Clients ask one after the other, and a client reads before it writes. */
const BETWEEN_CLIENTS = 600;
const READ_FIRST = 450;
const LASTS_AT_MOST = 400_000;
const AFTER_HEAL = 60_000;
/** Longer than any system's pause between attempts to repair a copy. */
const SECOND_LOOK = 540_000;
const TIMEOUT_MS = 600_000;

/** Plays a scenario: writes before it, reads and writes soon after the fault and late, and reads after the heal. */
export function play(subject: Subject, scenario: Scenario): Played {
  const { simulation, cast, keys } = openStage(subject, scenario);
  const run = new Run(simulation, cast, subject);
  const take = (): string => keys.next().value as string;
  const plan = { soon: take(), late: take() };
  const own = scenario.clients.map(() => ({ soon: take(), late: take() }));

  const [first] = scenario.clients;
  if (first === undefined) throw new Error(`${scenario.id}: nobody asks`);
  const before = [plan.soon, plan.late].map((key) => run.write(first, key, 'before'));
  run.settle(TIMEOUT_MS);
  for (const client of scenario.clients) run.read(client, plan.soon);
  run.settle(TIMEOUT_MS);
  if (before.some((id) => run.record(id).class !== 'ok')) throw new Error('nothing could be written before');

  const started = simulation.now;
  run.command(...scenario.start(cast));
  const phase = (name: When, at: number) => {
    run.until(started + at);
    return scenario.clients.map((client, index) => {
      run.until(started + at + index * BETWEEN_CLIENTS);
      const read = run.read(client, plan[name]);
      run.until(simulation.now + READ_FIRST);
      const alone = run.write(client, own[index]?.[name] ?? '', `${client.name}, ${name}`);
      return { read, alone, shared: run.write(client, plan[name], `${client.name}, ${name}`) };
    });
  };
  const soon = phase('soon', SOON);
  const late = phase('late', LATE);
  run.settle(started + LASTS_AT_MOST);
  run.command(...scenario.end(cast));
  run.until(simulation.now + AFTER_HEAL);
  const readAll = (key: string) => scenario.clients.map((client) => run.read(client, key));
  const after = new Map(
    [plan, ...own].flatMap(({ soon, late }) => [soon, late]).map((key) => [key, readAll(key)]),
  );
  run.settle(TIMEOUT_MS + simulation.now);
  const finalReads = (key = ''): OperationRecord[] => (after.get(key) ?? []).map((id) => run.record(id));
  const disputed = [...after.keys()].filter((key) => disagree(finalReads(key)));
  if (disputed.length > 0) {
    run.until(simulation.now + SECOND_LOOK);
    for (const key of disputed) after.set(key, readAll(key));
    run.settle(TIMEOUT_MS + simulation.now);
  }

  const asked = (name: When, index: number): Probe => {
    const ids = (name === 'soon' ? soon : late)[index];
    if (ids === undefined) throw new Error(`${scenario.id}: client ${index} has not asked`);
    return {
      read: run.record(ids.read),
      alone: { write: run.record(ids.alone), after: finalReads(own[index]?.[name]) },
      shared: { write: run.record(ids.shared), after: finalReads(plan[name]) },
    };
  };
  return {
    subject,
    witnesses: scenario.clients.map((client, index) => ({
      client,
      soon: asked('soon', index),
      late: asked('late', index),
    })),
  };
}

function disagree(reads: readonly OperationRecord[]): boolean {
  const answers = reads.flatMap(({ result }) =>
    result === null ? [] : [valuesOf(result).map(String).sort().join()],
  );
  return new Set(answers).size > 1;
}

/** A simulation that is given one command at a time. */
class Run {
  readonly #simulation: Simulation;
  readonly #cast: Cast;
  readonly #subject: Subject;

  constructor(simulation: Simulation, cast: Cast, subject: Subject) {
    this.#simulation = simulation;
    this.#cast = cast;
    this.#subject = subject;
  }

  command(...commands: readonly ClusterCommand[]): void {
    for (const command of commands) {
      this.#simulation.apply({ seq: this.#simulation.seq + 1, at: this.#simulation.now, command, ref: null });
    }
  }

  read(client: Client, key: string): string {
    return this.#operate(client, { kind: 'read', key, options: this.#subject.read });
  }

  write(client: Client, key: string, value: string): string {
    return this.#operate(client, { kind: 'write', key, value, options: this.#subject.write });
  }

  until(at: number): void {
    this.#simulation.advance(at);
  }

  /** Until everything is answered, at most until a time. */
  settle(at: number): void {
    const isOpen = (): boolean => this.#simulation.world.operations.some(({ returned }) => returned === null);
    while (isOpen() && this.#simulation.now < at) this.#simulation.advance(this.#simulation.now + 1000);
    this.#simulation.advance(this.#simulation.now + 1000);
  }

  record(id: string): OperationRecord {
    const found = this.#simulation.world.operations.find((operation) => operation.id === id);
    if (found === undefined) throw new Error(`there is no operation ${id}`);
    return found;
  }

  /** The id of the operation. */
  #operate(client: Client, operation: OperationRequest): string {
    const node: NodeId | undefined = this.#cast[client.place];
    if (node === undefined) throw new Error(`nobody plays ${client.name}`);
    this.command({ kind: 'operate', node, operation });
    const last = this.#simulation.world.operations.at(-1);
    if (last === undefined) throw new Error('an operation is not in the history');
    return last.id;
  }
}
