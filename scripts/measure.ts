import { mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { parseArgs } from 'node:util';
import { textOfFile } from '#shared/base/file-text.ts';
import { parseScript, ScriptError, type Script } from '#shared/simulate/script.ts';
import { readKnownDifferences } from './support/measured/folder.ts';
import { MeasurementError, measurementText, parseMeasurement } from './support/measured/measurement.ts';
import { describeDifferences } from './support/measured/describe-differences.ts';
import { measure } from './support/real/measure.ts';

const USAGE = `Usage: npm run measure -- [--runs N] [--into FOLDER] SCRIPT.json…

Runs scripts against real servers in an isolated local network and reports where the simulator's responses differ.
SCRIPT.json is a script as for npm run simulate, or a file from test/measured/ to measure again.

  --runs N        how many times to run each script (default 3)
  --into FOLDER   write the responses to FOLDER/SYSTEM/SCRIPT.json, in the format of test/measured/

Needs Linux, root, and the servers of the script's system. Missing requirements are reported.
`;

/** npm run measure: plays scripts on real servers, and holds the simulator against them. */
try {
  process.exitCode = await main();
} catch (error) {
  if (!(error instanceof MeasurementError || error instanceof ScriptError)) throw error;
  process.stderr.write(`${error.message}\n`);
  process.exitCode = 2;
}

async function main(): Promise<number> {
  const { runs, into, files } = readArguments();
  if (files.length === 0) {
    process.stdout.write(USAGE);
    return 2;
  }
  const known = readKnownDifferences();
  for (const file of files) {
    const script = readScript(file);
    const name = `${script.system}/${path.basename(file, '.json')}`;
    const measurement = await measure(script, runs, (run) => {
      process.stderr.write(`${name}: run ${run} of ${runs}, ${Math.ceil(script.until / 1000)} s\n`);
    });
    if (into !== undefined) {
      const target = path.join(into, `${name}.json`);
      mkdirSync(path.dirname(target), { recursive: true });
      writeFileSync(target, measurementText(measurement));
    }
    const { text, equal, all } = describeDifferences(name, measurement, known);
    process.stdout.write(`${text}${name}: ${equal} of ${all} answers equal\n`);
  }
  return 0;
}

function readArguments() {
  try {
    const options = {
      runs: { type: 'string', default: '3' },
      into: { type: 'string' },
      help: { type: 'boolean' },
    } as const;
    const { values, positionals } = parseArgs({ options, allowPositionals: true });
    if (!/^[1-9]\d?$/.test(values.runs))
      throw new Error(`--runs must be a whole number from 1 to 99, not ${values.runs}`);
    return { runs: Number(values.runs), into: values.into, files: values.help === true ? [] : positionals };
  } catch (error) {
    throw new MeasurementError(`${error instanceof Error ? error.message : String(error)}\n\n${USAGE}`);
  }
}

function readScript(file: string): Script {
  let text;
  try {
    text = textOfFile(readFileSync(file));
  } catch (error) {
    throw new MeasurementError(`${file}: ${error instanceof Error ? error.message : String(error)}`);
  }
  return /^\s*\{\s*"measured"/.test(text) ? parseMeasurement(text).script : parseScript(text);
}
