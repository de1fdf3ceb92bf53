import { canonical } from '#shared/base/json.ts';
import { locationOf } from '#shared/classroom/recording-id.ts';
import type { Entry } from '#shared/engine/command.ts';
import { currentEngine } from '#shared/engine/engines.ts';
import type { Header } from '#shared/engine/header.ts';
import { Segment } from '#shared/engine/sharing/segment.ts';
import { SharedSimulation } from '#shared/engine/sharing/shared-simulation.ts';
import { kindsByHand } from '#shared/systems/system.ts';
import { isLessonRef, isStepOrExtra } from '#shared/teaching/progress/cluster-progress.ts';

/** Sharing has a cost of its own, which a few clusters would not repay. */
const UNSHARED_CLUSTERS = 10;

/** Whether an entry is the same in every cluster that keeps to a lesson's script, or has no effect on the run. */
export function isScripted(entry: Entry): boolean {
  return !isStepOrExtra(entry) || isLessonRef(entry.ref);
}

/** The runs that the clusters of one lesson share. Each cluster still has its own recording. */
export class SharedRuns {
  readonly #firstSegments = new Map<string, Segment>();

  /** A simulation at time 0; null for a cluster that should have its own. Throws HeaderError. */
  join(header: Header): SharedSimulation | null {
    const isWorthSharing =
      header.engine === currentEngine.number &&
      locationOf(header.id).cluster > UNSHARED_CLUSTERS &&
      kindsByHand(header.knobs).length === 0;
    if (!isWorthSharing) return null;
    const key = canonical({ ...header, id: undefined, opened: undefined });
    const first = this.#firstSegments.get(key) ?? Segment.first(header);
    this.#firstSegments.set(key, first);
    return new SharedSimulation(header, first, isScripted);
  }
}
