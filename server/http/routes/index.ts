import type { ApiRoute } from '../context.ts';
import { CATALOGUE_ROUTES } from './catalogue.ts';
import { CLASSROOM_ROUTES } from './classrooms.ts';
import { MONITORING_ROUTES } from './monitoring.ts';
import { RECORDING_ROUTES } from './recordings.ts';
import { RESULT_ROUTES } from './results.ts';

/** Every HTTP route apart from the pages. */
export const ROUTES: readonly ApiRoute[] = [
  ...CATALOGUE_ROUTES,
  ...CLASSROOM_ROUTES,
  ...RESULT_ROUTES,
  ...RECORDING_ROUTES,
  ...MONITORING_ROUTES,
];
