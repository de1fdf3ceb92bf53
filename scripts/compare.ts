import { readKnownDifferences, readMeasurements } from './support/measured/folder.ts';
import { describeDifferences } from './support/measured/describe-differences.ts';

/** npm run compare -- [NAME…]: every answer in which the simulator differs from real systems, and how many are equal. */
const chosen = process.argv.slice(2);
const known = readKnownDifferences();
let [equal, all] = [0, 0];
for (const [name, measurement] of readMeasurements()) {
  if (chosen.length > 0 && !chosen.some((part) => name.includes(part))) continue;
  const differences = describeDifferences(name, measurement, known);
  equal += differences.equal;
  all += differences.all;
  process.stdout.write(differences.text);
}
process.stdout.write(`${equal} of ${all} answers equal\n`);
