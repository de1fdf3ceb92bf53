import { tabulate } from '#client/src/pages/homework-results/results-table.ts';
import { rosterOf } from '#client/src/pages/homework-results/students.ts';

/** The table that a teacher gets for these result files. */
export function tableOf(files) {
  return tabulate(rosterOf(files).students);
}
