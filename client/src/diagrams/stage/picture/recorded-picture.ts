import { latestPicture, type Picture } from '../../../../../shared/canvas/picture.ts';
import { LOBBY } from '../../../../../shared/canvas/round.ts';
import { strokesIn } from '../../../../../shared/canvas/strokes.ts';
import type { Simulation } from '../../../../../shared/engine/api.ts';

/** What to draw from a recording alone: the picture that was painted last, with its result once a partition has healed. */
export function recordedPicture({ world }: Simulation): {
  readonly picture: Picture;
  readonly isRevealed: boolean;
} {
  const picture = latestPicture(world.operations) ?? LOBBY.picture;
  const [first] = strokesIn(world.operations, picture);
  return { picture, isRevealed: first !== undefined && first.operation.invoked <= (world.wholeSince ?? -1) };
}
