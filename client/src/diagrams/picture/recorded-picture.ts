import { isPartitioned } from '#shared/analysis/network/cuts.ts';
import { latestPicture, parseKey, type Picture } from '#shared/boards/canvas/picture.ts';
import { LOBBY } from '#shared/boards/canvas/round.ts';
import { strokesIn } from '#shared/boards/canvas/strokes.ts';
import type { Simulation } from '#shared/engine/api.ts';
import type { Entry } from '#shared/engine/command.ts';
import { isRepair } from '#shared/describe/fault-kinds.ts';

/**
 * What to draw from a recording alone: the picture that was painted last, with its result once a partition has healed.
 * A cut can begin a blank picture, so during one, the next stroke in `entries` names the picture.
 */
export function recordedPicture(
  { world, seq }: Simulation,
  entries: readonly Entry[],
): { readonly picture: Picture; readonly isRevealed: boolean } {
  const picture =
    (isPartitioned(world) ? nextPicture(entries, seq) : null) ??
    latestPicture(world.operations) ??
    LOBBY.picture;
  const [first] = strokesIn(world.operations, picture);
  return { picture, isRevealed: first !== undefined && first.operation.invoked <= (world.wholeSince ?? -1) };
}

/** Null if the network is repaired before anybody paints. */
function nextPicture(entries: readonly Entry[], after: number): Picture | null {
  const next = entries.find(
    ({ seq, command }) =>
      seq > after &&
      (isRepair(command) || (command.kind === 'operate' && command.operation.kind === 'reserve')),
  );
  return next?.command.kind === 'operate' ? parseKey(next.command.operation.key) : null;
}
