import path from 'node:path';
import { notesOf } from '#shared/challenges/notes.ts';
import type { Example, Report } from '#shared/challenges/report.ts';
import { CHALLENGE_IDS, type ChallengeId } from '#shared/challenges/rules.ts';
import { describeStep } from '#shared/challenges/schedule.ts';
import { TASKS } from '#shared/challenges/tasks.ts';
import { recordingText } from '#shared/recording/recording-text.ts';
import type { OperationRecord } from '#shared/sim/operation.ts';
import { startThread } from '#server/sandbox/start-thread.ts';
import { superviseTest } from '#server/sandbox/supervise-test.ts';
import { readSourceInput } from './support/input.ts';
import { refuseOverwriting, writeOutput } from './support/output.ts';
import { parseArguments, ProgramError, runProgram, usageOf, type CommandHelp } from './support/program.ts';

const MANUAL: CommandHelp = {
  name: 'challenge',
  usage: ['NAME FILE.js [--record FILE]', 'NAME'],
  text: `Tests a JavaScript program against a challenge in a sandbox, and prints the verdict as JSON. Use - as FILE.js
to read standard input. Without a file, prints the challenge's task, starter code and hints.

  NAME           ${CHALLENGE_IDS.join(', ')}
  --record FILE  save the failing run as a recording, for replay and the /replay page; the second run of
                 both gets -2 before the extension
  --help, --version

Exit status: 0 the program passes, 1 any other verdict, 2 invalid option or unreadable file.`,
};
const USAGE = usageOf(MANUAL);

await runProgram(MANUAL, async (args, onProgress) => {
  const { challenge, file, record } = readArguments(args);
  if (file === undefined) return { challenge, ...TASKS[challenge] };
  const request = { challenge, source: readSourceInput(file) };
  const report = await superviseTest(startThread, request, { onProgress: ({ share }) => onProgress(share) });
  if (record !== undefined) saveRecordings(record, report);
  process.exitCode = report.verdict === 'passes' ? 0 : 1;
  return { ...report, examples: report.examples.map(describeExample) };
});

type Arguments = {
  readonly challenge: ChallengeId;
  readonly file: string | undefined;
  readonly record: string | undefined;
};

function readArguments(args: string[]): Arguments {
  const { values, positionals } = parseArguments(MANUAL, args, { record: { type: 'string' } });
  const [name, file, ...more] = positionals;
  const { record } = values;
  if (name === undefined || more.length > 0 || (file === undefined && record !== undefined)) {
    throw new ProgramError(2, USAGE);
  }
  const challenge = CHALLENGE_IDS.find((id) => id === name);
  if (challenge === undefined) {
    throw new ProgramError(2, `unknown challenge ${name}; choose from ${CHALLENGE_IDS.join(', ')}`);
  }
  if (file !== undefined) refuseOverwriting(file, 'the program', { record });
  return { challenge, file, record };
}

function saveRecordings(file: string, { examples }: Report): void {
  const { dir, name, ext } = path.parse(file);
  examples.forEach(({ recording }, index) => {
    writeOutput(index === 0 ? file : path.join(dir, `${name}-${index + 1}${ext}`), [
      recordingText(recording),
    ]);
  });
}

function describeExample({ schedule, failure, recording }: Example): object {
  return {
    nodes: schedule.size,
    steps: schedule.steps.map(describeStep),
    failure: failure?.summary ?? null,
    requests: failure?.requests.map(describeRequest) ?? [],
    notes: notesOf(recording),
  };
}

function describeRequest({
  node,
  kind,
  key,
  value,
  invoked,
  returned,
  result,
  error,
}: OperationRecord): object {
  return { node, kind, key, value: result?.value ?? value, invoked, returned, error };
}
