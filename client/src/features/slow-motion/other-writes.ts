import { storesItsValue } from '#shared/analysis/journey/choose.ts';
import type { Journey, JourneyStep, Version } from '#shared/analysis/journey/model.ts';

function versionsIn(
  { versions }: Journey,
  step: JourneyStep,
  places: readonly ('copy' | 'destinationCopy')[],
): Version[] {
  return Object.values(step.nodes).flatMap((node) =>
    places.flatMap((place) => versions[node?.[place] ?? -1] ?? []),
  );
}

/** Whether a new version has a value that none of the followed requests explains. */
function isOther(
  { versions, requests }: Journey,
  { values, isFollowed }: Version,
  known: readonly Version[],
): boolean {
  if (storesItsValue(requests.own)) return values.length > 0 && !isFollowed.includes(true);
  // A sum may have another version at each node, and stand beside an older one.
  const followed = versions.filter((version) => version.isFollowed.includes(true));
  const explained = [...followed, ...known].flatMap((version) => version.values);
  return values.some((value) => !explained.includes(value));
}

/** Unless it is mentioned, a new value from a request that is not followed seems to come from nowhere. -1 if there is none. */
export function firstStepWithOtherWrite(journey: Journey): number {
  const { steps, otherWritesFrom } = journey;
  return steps.findIndex((step, index) => {
    const before = steps[index - 1];
    if (before === undefined) return false;
    const known = versionsIn(journey, before, ['copy', 'destinationCopy']);
    const isNew = (version: Version): boolean => !known.includes(version);
    if (step.hasOtherWrites) return versionsIn(journey, step, ['copy', 'destinationCopy']).some(isNew);
    // A write that was never confirmed shows only in the copies.
    const isRollback = step.event.kind === 'recovery' && step.event.transfer === 'rollback';
    if (isRollback || step.at < (otherWritesFrom ?? Infinity)) return false;
    return versionsIn(journey, step, ['copy']).some(
      (version) => isNew(version) && isOther(journey, version, known),
    );
  });
}
