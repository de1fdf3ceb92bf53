import type { Example } from '#shared/challenges/report.ts';
import type { Rules } from '#shared/challenges/rules.ts';
import type { Schedule } from '#shared/challenges/schedule.ts';
import type { Timeline } from '#shared/scene/timeline/model.ts';
import { timelineOf } from '#shared/scene/timeline/timeline.ts';
import type { OperationRecord } from '#shared/sim/operation.ts';

/** As many requests as fit in a timeline. */
const REQUESTS_MAX = 8;

/**
 * The requests that prove a run's failure. A shrunk run has few others, and needs them all to fail, so they are
 * included where they fit. Null if there is nothing to prove.
 */
export function witnessOf(
  { consistency }: Rules,
  { schedule, failure }: Example,
  operations: readonly OperationRecord[],
): Timeline | null {
  const requests = operations.length <= REQUESTS_MAX ? operations : (failure?.requests ?? []);
  if (requests.length === 0 || failure?.requests.length === 0) return null;
  const hasSingleCopy = consistency === 'linearizable' && failure?.verdict === 'inconsistent';
  return timelineOf(requests, {
    faults: partitionsOf(schedule),
    ...(hasSingleCopy ? { history: operations } : {}),
  });
}

function partitionsOf({ steps }: Schedule) {
  const changes = steps.filter(({ kind }) => kind === 'partition' || kind === 'heal');
  return changes.flatMap((step, index) =>
    step.kind === 'partition'
      ? [{ from: step.at, until: changes[index + 1]?.at ?? null, sides: [step.from, step.to] }]
      : [],
  );
}
