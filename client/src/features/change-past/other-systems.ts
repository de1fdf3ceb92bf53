import { findRegionsSetup, REGIONS_SETUPS } from '#shared/boards/canvas/regions/setups.ts';
import { engineOf } from '#shared/engine/engines.ts';
import type { Header } from '#shared/engine/header.ts';
import type { System } from '#shared/systems/system.ts';
import type { Edit } from '#shared/what-if/edit.ts';

export type SystemEdit = Extract<Edit, { kind: 'system' }>;

/** The systems that can take a recording's place, including its own. A cluster with hubs is too large to do without. */
export function systemsFor(header: Header): System[] {
  const { hubs = 0 } = header.knobs;
  return engineOf(header).systems.filter(
    ({ id, isExternal, knobs }) =>
      id === header.system ||
      (isExternal !== true && (hubs === 0 || knobs.some(({ name }) => name === 'hubs'))),
  );
}

/** In Three regions, a system has the settings with which that round plays it. */
export function switchTo(header: Header, system: string, at: number): SystemEdit {
  const isRegions = findRegionsSetup(header.setup) !== null && system !== header.system;
  const setup = isRegions ? REGIONS_SETUPS.find((one) => one.system === system) : undefined;
  return { kind: 'system', at, system, knobs: setup?.knobs ?? {} };
}
