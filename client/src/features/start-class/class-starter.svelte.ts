import type { LiveRound } from '#shared/lessons/courses.ts';
import type { TeachingPlan } from '#shared/plans/teaching-plan.ts';
import { planTitle } from '#shared/plans/plan-title.ts';
import { startNewClass, teach, teachPlan } from '../lesson-picker/teach.ts';
import { roundName } from '../round/round-title.ts';
import { failureOf } from './opening-failure.ts';

/** Opens one class for a page's buttons, however often they are pressed. */
export class ClassStarter {
  isOpening = $state(false);
  failure = $state<string | null>(null);

  /** Asks in which class, if this browser has one. So does `teachRound`. */
  teach(plan: TeachingPlan): Promise<void> {
    return this.#open(() => teachPlan(plan, planTitle(plan)));
  }

  teachRound({ id, setup }: LiveRound): Promise<void> {
    return this.#open(() => teach(id, roundName(setup)));
  }

  startNewClass({ setup }: LiveRound): Promise<void> {
    return this.#open(() => startNewClass({ kind: 'setup', setup }, roundName(setup)));
  }

  async #open(open: () => Promise<void>): Promise<void> {
    if (this.isOpening) return;
    this.isOpening = true;
    this.failure = null;
    this.failure = await failureOf(open());
    this.isOpening = false;
  }
}
