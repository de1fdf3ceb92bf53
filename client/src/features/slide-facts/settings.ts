import { currentEngine } from '#shared/engine/engines.ts';
import type { Script } from '#shared/simulate/script.ts';

/** Every setting of a script's system, as text. One that the script leaves out has its default. */
export function settingsOf({ system, knobs = {} }: Script): Map<string, string> {
  const offered = currentEngine.systems.find(({ id }) => id === system)?.knobs ?? [];
  return new Map(
    offered.map(({ name, default: usual }) => {
      const value = knobs[name] ?? usual;
      return [name, typeof value === 'string' ? value : JSON.stringify(value)];
    }),
  );
}
