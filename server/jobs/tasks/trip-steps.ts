import type { Step } from '#shared/analysis/control/script.ts';
import { shopStepsOf } from '#shared/boards/shop/replay.ts';
import type { Trip } from '#shared/boards/shop/trip.ts';
import { recordingOf, type RecordedRun } from './recorded-run.ts';

/** On the event loop, reading a hall's recording would delay the receipts. Throws StoreError. */
export function readTripSteps({ run, trip }: { readonly run: RecordedRun; readonly trip: Trip }): Step[] {
  return shopStepsOf(recordingOf(run).entries, trip);
}
