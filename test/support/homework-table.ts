import { tabulate } from '#client/src/pages/solo/homework/collect/results-table.ts';
import { rosterOf } from '#client/src/pages/solo/homework/collect/students.ts';

/** The table that a teacher gets for these result files. */
export function tableOf(files) {
  return tabulate(rosterOf(files).students);
}
