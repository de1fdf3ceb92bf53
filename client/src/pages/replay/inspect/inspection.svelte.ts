import type { ViewChoice } from '../../../diagrams/stage/live/views.ts';
import type { NodeId } from '#shared/sim/operation.ts';

/** The tabs that need a worker, which a saved report does not have. */
export type ToolTab = 'verdicts' | 'what-if' | 'files';
export type InspectTab = 'events' | 'requests' | ToolTab;

/** What an expert has chosen in Inspect. It outlives the chapter. */
export class Inspection {
  isOpen = $state(false);
  tab: InspectTab = $state('events');
  picture: 'cluster' | 'diagram' = $state('cluster');
  seenBy: NodeId | null = $state(null);
  /** The whole cluster stands beside what one node knew. */
  showsTruth = $state(true);
  /** Null for the picture that suits the cluster best. */
  view: ViewChoice | null = $state(null);

  /** Closing returns to the wall as the class saw it. */
  toggle(): void {
    this.isOpen = !this.isOpen;
    if (!this.isOpen) this.seenBy = this.view = null;
  }

  choose(choices: Partial<Pick<Inspection, 'tab' | 'picture' | 'seenBy' | 'showsTruth' | 'view'>>): void {
    Object.assign(this, choices);
  }

  openOn(node: NodeId | null, tab: InspectTab = this.tab): void {
    this.isOpen = true;
    this.seenBy = node;
    this.tab = tab;
  }
}
