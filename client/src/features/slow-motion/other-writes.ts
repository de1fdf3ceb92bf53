import { storesItsValue } from '#shared/analysis/journey/choose.ts';
import type { Journey, JourneyStep, Version } from '#shared/analysis/journey/model.ts';
import { isWrite } from '#shared/sim/operation.ts';
import type { Context } from './step-context.ts';

type Place = 'copy' | 'destinationCopy';

function versionsIn({ versions }: Journey, { nodes }: JourneyStep, place: Place): Version[] {
  return Object.values(nodes).flatMap((node) => versions[node?.[place] ?? -1] ?? []);
}

/** The versions that nodes have got since the step before. */
function arrivalsIn({ journey, step, before = step }: Context, place: Place): Version[] {
  return Object.entries(step.nodes).flatMap(([node, state]) =>
    state?.[place] === before.nodes[node]?.[place] ? [] : (journey.versions[state?.[place] ?? -1] ?? []),
  );
}

/** Whether a version has a value that neither the followed requests nor the `known` versions explain. */
function isUnexplained(
  { versions, requests }: Journey,
  version: Version,
  known: readonly Version[],
): boolean {
  if (known.includes(version)) return false;
  if (storesItsValue(requests.own)) return version.values.length > 0 && !version.isFollowed.includes(true);
  // A sum may have another version at each node, and stand beside an older one.
  const followed = versions.filter(({ isFollowed }) => isFollowed.includes(true));
  const explained = [...followed, ...known].flatMap(({ values }) => values);
  return version.values.some((value) => !explained.includes(value));
}

/** Unless it is mentioned, a new value from a request that is not followed seems to come from nowhere. */
export function showsOtherWrite(context: Context): boolean {
  const { journey, step, before = step } = context;
  const arrivals = arrivalsIn(context, 'copy');
  if (step.hasOtherWrites) {
    const isSum = !storesItsValue(journey.requests.own);
    const changed = [...arrivals, ...arrivalsIn(context, 'destinationCopy')];
    return changed.some(({ isFollowed }) => isSum || isFollowed.includes(false));
  }
  // A write that was never confirmed shows only in the copies.
  const isRollback = step.event.kind === 'recovery' && step.event.transfer === 'rollback';
  if (isRollback || step.at < (journey.otherWritesFrom ?? Infinity)) return false;
  // What a transfer or an unconfirmed change of a sum has done cannot always be told from another's.
  const { own } = journey.requests;
  const isUntraceable = own.kind === 'transfer' || own.class !== 'ok';
  if (isWrite(own) && !storesItsValue(own) && isUntraceable) return false;
  const known = versionsIn(journey, before, 'copy');
  return arrivals.some((version) => isUnexplained(journey, version, known));
}
