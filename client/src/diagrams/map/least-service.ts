import { lookUp } from '#shared/base/table.ts';
import type { SetupId } from '#shared/boards/boards.ts';
import type { Simulation } from '#shared/engine/api.ts';
import type { Service } from './model.ts';

/** `partly` where any running node answers some of the round's requests, such as a local read. */
const LEAST_SERVICES: Readonly<Record<SetupId, Service>> = {
  'quorum-loss': 'no',
  'split-brain': 'no',
  merge: 'no',
  regions: 'no',
  'regions-failover': 'no',
  reads: 'partly',
  shop: 'partly',
};

/** The service that a group gives even if it cannot write. */
export function leastServiceOf({ header }: Simulation): Service {
  return lookUp(LEAST_SERVICES, header.setup ?? '') ?? 'no';
}
