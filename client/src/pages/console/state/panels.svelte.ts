/** The panels beside the picture. On a phone one of all is shown at a time. */
export type Panel = 'faults' | 'node' | 'judge' | 'moments' | 'groups' | 'people' | 'operations';

/** The arrangement of a console's screen. It is the instructor's, and stays from one cluster to the next. */
export class Panels {
  #shown: Panel = $state('faults');
  /** Where there is room for three columns, what the outer two show. */
  left: 'people' | 'groups' = $state('people');
  right: 'faults' | 'node' | 'judge' | 'moments' = $state('faults');
  /** The view in the middle: the cluster as it stands, the diagram of the latest time, or how the acts went that are over. */
  stage: 'cluster' | 'diagram' | 'results' = $state('cluster');

  /** The panel of a screen with room for one. */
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
