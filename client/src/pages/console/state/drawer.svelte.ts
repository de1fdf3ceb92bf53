/** The dashboard's drawers, each with its tabs in order. */
export const DRAWERS = {
  faults: ['cut', 'quality', 'node', 'groups', 'advanced'],
  people: ['people', 'clusters'],
  check: ['judge', 'operations', 'moments', 'diagram', 'results'],
} as const;
export type DrawerName = keyof typeof DRAWERS;
export type Panel = (typeof DRAWERS)[DrawerName][number];

/** The open drawer and its tab. It stays open across clusters. */
export class Drawer {
  /** Null while no drawer is open. */
  panel: Panel | null = $state(null);

  get name(): DrawerName | null {
    const names = Object.keys(DRAWERS) as DrawerName[];
    return names.find((name) => DRAWERS[name].some((panel) => panel === this.panel)) ?? null;
  }

  toggle(name: DrawerName): void {
    this.panel = this.name === name ? null : DRAWERS[name][0];
  }
}
