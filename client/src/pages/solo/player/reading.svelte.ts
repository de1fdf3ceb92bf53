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
    // Less than a screen, because a question's heading covers the top.
    else this.scroller?.scrollBy({ top: 0.7 * this.scroller.clientHeight });
  }
}
