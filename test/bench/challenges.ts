import { startThread } from '../../server/sandbox/start-thread.ts';
import { superviseTest } from '../../server/sandbox/supervise-test.ts';
import type { Report, Verdict } from '../../shared/challenges/report.ts';
import { CORRECT, MISTAKES, type Solution } from '../challenges/solutions.ts';
import { median } from './measure.ts';
import type { Bench, Row } from './report.ts';

type Timed = { readonly name: string; readonly seconds: number; readonly report: Report };

export const challenges: Bench = {
  name: 'challenges',
  text: "Tests of the suite's wrong and correct programs, each in a new worker thread, from its first input to the verdict.",
  async run() {
    const failures: Timed[] = [];
    const passes: Timed[] = [];
    for (const mistake of MISTAKES) failures.push(await timeTest(mistake, mistake.verdict));
    for (const program of CORRECT) passes.push(await timeTest(program, 'passes'));
    const steps = failures.map(({ report }) => report.examples[0]?.schedule.steps.length ?? 0);
    return [
      ...timeRows(`${failures.length} mistakes`, failures, 'target: 3 s for a typical one'),
      { figure: 'longest shrunk schedule', value: Math.max(...steps), unit: 'steps', note: 'target: 8' },
      ...timeRows(`${passes.length} passes`, passes, 'target: 15 s'),
    ];
  },
};

/** Loading is left out: here it includes compiling the TypeScript sources. */
async function timeTest({ name, challenge, source }: Solution, expected: Verdict): Promise<Timed> {
  let start: number | undefined;
  const onProgress = (): void => void (start ??= performance.now());
  const report = await superviseTest(startThread, { challenge, source }, { onProgress });
  if (report.verdict !== expected) throw new Error(`${name} is ${report.verdict}: ${report.summary}`);
  return { name, seconds: Math.round((performance.now() - (start ?? NaN)) / 100) / 10, report };
}

function timeRows(what: string, tests: readonly Timed[], target: string): Row[] {
  const slowest = tests.reduce((a, b) => (b.seconds > a.seconds ? b : a));
  return [
    {
      figure: `${what}, median`,
      value: median(tests.map(({ seconds }) => seconds)),
      unit: 's',
      note: target,
    },
    { figure: `${what}, slowest`, value: slowest.seconds, unit: 's', note: slowest.name },
  ];
}
