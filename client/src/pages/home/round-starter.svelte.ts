import type { LiveRound } from '#shared/lessons/courses.ts';
import { openLiveRound } from './open-free-play.ts';

/** Opens one class for a page's Start buttons, however often they are pressed. */
export class RoundStarter {
  isOpening = $state(false);
  failure = $state<string | null>(null);

  async start(round: LiveRound): Promise<void> {
    if (this.isOpening) return;
    this.isOpening = true;
    this.failure = null;
    this.failure = await openLiveRound(round);
    this.isOpening = false;
  }
}
