import { currentEngine } from '#shared/engine/engines.ts';
import type { Script } from '#shared/simulate/script.ts';
import type { System } from '#shared/systems/system.ts';

export function systemOf(script: Pick<Script, 'system'>): System | undefined {
  return currentEngine.systems.find(({ id }) => id === script.system);
}
