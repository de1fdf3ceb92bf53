import type { Trip } from '#shared/boards/shop/trip.ts';
import type { LeastService } from '#client/src/diagrams/map/model.ts';

/** Any running node serves the shop's features that are AP. */
export function shopServiceOf({ design }: Trip): LeastService {
  const choices = Object.values(design);
  return !choices.includes('ap') ? 'leader-only' : choices.includes('cp') ? 'partly' : 'yes';
}
