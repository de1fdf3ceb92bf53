/** About two lines stay in view after “Read on”, and it scrolls at least this far. CSS pixels. */
const OVERLAP_PX = 48;

/** How far the player has read one step. */
export class Reading {
  /** The step's text is waiting for the picture's motion to end. */
  isHeldBack = $state(false);
  /** Some of the step's text or choices has not been on screen yet. */
  hasMoreBelow = $state(false);
  /** The player has asked for the text, or has seen it already, so no motion holds it back. */
  isReleased = $state(false);
  /** The element in which the text scrolls. */
  scroller: HTMLElement | null = null;

  get hasUnreadText(): boolean {
    return this.isHeldBack || this.hasMoreBelow;
  }

  readOn(): void {
    if (this.isHeldBack) this.isReleased = true;
    else
      this.scroller?.scrollBy({ top: Math.max(OVERLAP_PX, uncoveredHeightOf(this.scroller) - OVERLAP_PX) });
  }
}

/** A question's heading may stick to the top, where it covers the text. */
function uncoveredHeightOf(scroller: HTMLElement): number {
  const heading = scroller.querySelector<HTMLElement>('[data-area="lead"]');
  const isCovering = heading !== null && getComputedStyle(heading).position === 'sticky';
  return scroller.clientHeight - (isCovering ? heading.offsetHeight : 0);
}
