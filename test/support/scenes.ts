import { createSimulation } from '#shared/engine/engines.ts';
import { ENGINE_NUMBER } from '#shared/engine/number.ts';
import { sceneOf, type Scene, type SceneOptions } from '#shared/scene/scene.ts';
import { Trace } from '#shared/scene/message-sequence/trace.ts';
import { compileScript } from '#shared/simulate/compile.ts';
import type { Script } from '#shared/simulate/script.ts';

export const PLAIN: SceneOptions = { view: null, focus: [], since: 0, labels: {}, requests: [], planned: [] };

/** Five nodes in two groups, unless the script says otherwise. */
export function run(script: Partial<Script> & Pick<Script, 'system' | 'steps'>, engine = ENGINE_NUMBER) {
  const groups = { A: ['n1', 'n2'], B: ['n3', 'n4', 'n5'] };
  const { header, entries } = compileScript({ seed: 1, nodes: 5, groups, until: 200_000, ...script });
  const simulation = createSimulation({ ...header, engine });
  const trace = Trace.attach(simulation);
  const coming = [...entries];
  return {
    simulation,
    /** The commands that have not been played yet. */
    planned: () => coming.map(({ command }) => command),
    /** Plays the steps before `time` and takes a picture. */
    at(time: number, options: Partial<SceneOptions> = {}): Scene {
      while (coming[0] !== undefined && coming[0].at < time) simulation.apply(coming.shift()!);
      simulation.advance(time);
      return sceneOf(simulation, { ...PLAIN, ...options }, trace);
    },
  };
}

export const nodesIn = (scene: Scene) => scene.groups.flatMap(({ nodes }) => nodes);
export const nodeIn = (scene: Scene, id: string) => nodesIn(scene).find(({ ids }) => ids.includes(id))!;
export const texts = (parts: readonly { text: string }[]) => parts.map(({ text }) => text);
export const held = (scene: Scene, id: string) =>
  nodeIn(scene, id).holdings.flatMap(({ values }) => texts(values));
