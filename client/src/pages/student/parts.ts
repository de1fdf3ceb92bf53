import { membersOf } from '#shared/sim/members.ts';
import type { Choice, Mirror, PackedSeat } from '#shared/engine/api.ts';
import { ENGINE_NUMBER } from '#shared/engine/number.ts';
import { playedBy } from '#shared/engine/released.ts';
import { SeatedNode } from '#shared/engine/seated.ts';
import type { ClusterKind } from '#shared/round/ready-form.ts';
import { isNative } from '#shared/workloads/definition.ts';
import loaders from '#shared/workloads/index.ts?loaders';
import type { Workload } from '#shared/workloads/workload.ts';
import { importEngine } from '#client/src/net/engines.ts';
import { loadSystem } from './node/systems.ts';

/** Each workload is a file of its own, too. */
const WORKLOADS = loaders as Readonly<Record<string, (() => Promise<Workload>) | undefined>>;

/** Runs the node of a class: a seat that was sent, or a moment of its past. */
export type Runner = (choice: Choice, seat: PackedSeat) => Mirror;

const loaded = new Map<string, Runner>();

/** A runner that is here already; undefined when its code has to be loaded first, or there is none. */
export function loadedRunner(engine: number, choice: Choice): Runner | undefined {
  return loaded.get(nameOf(engine, choice));
}

/**
 * Loads what runs the nodes of a class: of the page's own engine the parts that this class needs, another engine whole.
 * Throws when there is no such engine, system or workload, or it cannot be had now.
 */
export async function loadRunner(engine: number, choice: Choice): Promise<Runner> {
  const number = playedBy(engine);
  const runner = number === ENGINE_NUMBER ? await ownRunner(choice) : await otherRunner(number);
  loaded.set(nameOf(engine, choice), runner);
  return runner;
}

/** Loads a runner before a seat asks for it. It never rejects, because the seat tries again and reports a failure. */
export async function preloadRunner({ system, workload }: ClusterKind): Promise<void> {
  await loadRunner(ENGINE_NUMBER, { system, workload, knobs: {}, nodes: [] }).catch(() => undefined);
}

async function ownRunner(choice: Choice): Promise<Runner> {
  const [system, workload] = await Promise.all([
    loadSystem(choice, membersOf(choice).length),
    loadWorkload(choice.workload),
  ]);
  const driver = isNative(system, workload)
    ? system.driver
    : (await import('#shared/workloads/driver.ts')).applicationOn(system);
  const parts = { system, workload, driver };
  return (settings, seat) => new SeatedNode(parts, settings, seat);
}

async function otherRunner(number: number): Promise<Runner> {
  const engine = await importEngine(number);
  return (choice, seat) => engine.mirror(choice, seat);
}

async function loadWorkload(id: string): Promise<Workload> {
  const loader = WORKLOADS[id];
  if (loader === undefined) throw new RangeError(`this page does not know the workload ${id}`);
  return await loader();
}

function nameOf(engine: number, { system, stores, workload }: Choice): string {
  return JSON.stringify([engine, system, stores, workload]);
}
