/** The panels beside the picture. A phone shows one at a time. */
export type Panel = 'faults' | 'node' | 'judge' | 'moments' | 'groups' | 'people' | 'operations';

/** The console's panel layout, which persists across clusters. */
export class Panels {
  #shown: Panel = $state('faults');
  /** The outer columns of the three-column layout. */
  left: 'people' | 'groups' = $state('people');
  right: 'faults' | 'node' | 'judge' | 'moments' = $state('faults');
  /** The middle column: the current cluster, the space-time diagram, or the results of finished acts. */
  stage: 'cluster' | 'diagram' | 'results' = $state('cluster');

  /** The visible panel in the single-column layout. */
  get shown(): Panel {
    return this.#shown;
  }

  show(panel: Panel): void {
    this.#shown = panel;
    if (panel === 'people' || panel === 'groups') this.left = panel;
    if (panel === 'faults' || panel === 'node' || panel === 'judge' || panel === 'moments')
      this.right = panel;
  }
}
