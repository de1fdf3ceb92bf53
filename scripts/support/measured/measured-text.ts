import { SYSTEMS } from '#shared/systems/index.ts';
import { markdownTable } from '../markdown.ts';
import {
  compare,
  compareIgnoringFaults,
  nameOfDifference,
  describeAnswer,
  describeReal,
  type ComparedStep,
} from './compare.ts';
import { reasonFor, type KnownDifference } from './known-differences.ts';
import { clientOf, type Measurement } from './measurement.ts';

type Compared = {
  readonly name: string;
  readonly measurement: Measurement;
  readonly steps: readonly ComparedStep[];
  /** The same steps, answered by a simulator that ignores the faults. */
  readonly baseline: readonly ComparedStep[];
};

/** The words for a difference whose cause is not in the list. */
const UNKNOWN = 'The cause is not known.';

/** docs/reference/measured.md: how many real answers the simulator reproduces, what that is worth, and why the others differ. */
export function measuredText(
  measurements: ReadonlyMap<string, Measurement>,
  known: readonly KnownDifference[],
): string {
  const compared = [...measurements].map(([name, measurement]): Compared => {
    const baseline = compareIgnoringFaults(measurement).steps;
    return { name, measurement, steps: compare(measurement).steps, baseline };
  });
  const bySystem = SYSTEMS.map(({ id, title }) => ({
    link: `[${title}](systems/${id}.md)`,
    own: compared.filter(({ measurement }) => measurement.script.system === id),
  }));
  const measured = bySystem.filter(({ own }) => own.length > 0);
  const unmeasured = bySystem.filter(({ own }) => own.length === 0);
  const sections = [
    '# Comparison with real systems',
    `${compared.length} fault scripts were run on real clusters and in the simulator. Every answer that a real client received is counted. \`npm run docs\` generates this page; do not edit it.`,
    '## Score',
    TUNING,
    markdownTable(
      ['system', 'scripts', 'simulator', 'baseline', 'simulator where the baseline is wrong'],
      [...measured, { link: 'all', own: compared }].map(({ link, own }) => [link, ...scoresOf(own)]),
    ),
    BASELINE,
    '## Never compared',
    `These ${unmeasured.length} of the ${SYSTEMS.length} systems have never been compared with a real server. Their models rest on papers, documentation and source code alone.`,
    unmeasured.map(({ link }) => `- ${link}`).join('\n'),
    UNMEASURED,
    '## Method',
    markdownTable(
      ['server', 'client', 'real runs of each script'],
      measured.map(({ own }) => setupOf(own)),
    ),
    METHOD,
    '## Remaining differences',
    ...differencesText(compared, known),
  ];
  return `${sections.join('\n\n')}\n`;
}

function setupOf(compared: readonly Compared[]): string[] {
  const sources = compared.map(({ measurement }) => measurement.source);
  const distinct = (texts: readonly string[]) => [...new Set(texts)].join('<br>');
  const runs = compared.flatMap(({ steps }) => steps.map(({ measured }) => measured.answers.length));
  const [fewest, most] = [Math.min(...runs), Math.max(...runs)];
  return [
    distinct(sources.map(({ server }) => server)),
    distinct(sources.map(({ client }) => client)),
    fewest === most ? String(most) : `${fewest} to ${most}`,
  ];
}

function scoresOf(compared: readonly Compared[]): string[] {
  const steps = compared.flatMap((one) => one.steps);
  const baseline = compared.flatMap((one) => one.baseline);
  const affected = steps.filter((_, index) => baseline[index]?.difference !== null);
  return [String(compared.length), ...[steps, baseline, affected].map(shareOf)];
}

/** `94 of 121 (77 %)`, rounded down. */
function shareOf(steps: readonly ComparedStep[]): string {
  const equal = steps.filter(({ difference }) => difference === null).length;
  const share = steps.length === 0 ? '' : ` (${Math.floor((100 * equal) / steps.length)} %)`;
  return `${equal} of ${steps.length}${share}`;
}

/** For each reason the answers that differ for it, in the order of the list. */
function differencesText(compared: readonly Compared[], known: readonly KnownDifference[]): string[] {
  const differing = compared.flatMap(({ name, steps }) =>
    steps
      .filter(({ difference }) => difference !== null)
      .map((step) => ({
        reason: reasonFor(nameOfDifference(name, step), known) ?? UNKNOWN,
        line: lineOf(name, step),
      })),
  );
  if (differing.length === 0) return ['None.'];
  const reasons = new Set([...known.map(({ because }) => because), UNKNOWN]);
  return [...reasons].flatMap((reason) => {
    const lines = differing.filter((one) => one.reason === reason).map(({ line }) => line);
    return lines.length === 0
      ? []
      : [reason, markdownTable(['script', 'request', 'simulated', 'real'], lines)];
  });
}

function lineOf(name: string, { measured: { step, answers }, simulated }: ComparedStep): string[] {
  const key = 'key' in step ? step.key : step.node;
  const value = 'value' in step && step.value !== undefined ? ` ${String(step.value)}` : '';
  const asked = `${step.at / 1000} s, ${clientOf(step)}: ${step.do} ${key}${value}`;
  return [
    `[${name}](../../test/measured/${name}.json)`,
    asked,
    describeAnswer(simulated),
    describeReal(answers, '<br>'),
  ];
}

const TUNING = `**The models were tuned on these scripts.** Where an answer differed, the model was usually changed until it agreed, so the table overstates how well the simulator predicts a new script. Two sets of scripts were first compared after the models of version 0.2.0 were finished:

- 24 new scripts: 196 of 209 answers (94 %) were equal.
- 13 scripts in which servers crash and lose their disk or their memory: 70 of 87 answers (80 %) were equal.

Neither figure takes account of durations or client-side errors for Redis. The models have since been tuned on the second set and on five scripts that reproduce differences from the first.

Six scripts with conditional writes, restarts during a partition and one-way partitions were first compared after the current models of etcd and MongoDB were finished: 48 of 48 answers were equal. The same author wrote the scripts and the models. The other current models have no such figure.`;

const BASELINE = `The **baseline** is the simulator with every fault removed from the script: no partition, crash or pause. It is right most of the time, because most requests are not affected by a fault. The last column counts only the answers that the baseline gets wrong, and is the better measure of how well faults are modelled.`;

const UNMEASURED = `Of the other systems, only the key-value workload has been measured, and never with slow links, packet loss or clock skew. Membership changes have been measured for etcd alone, and Redis resharding not at all. A crash kills the server's process and leaves the kernel running, so no measurement shows what a power failure does to writes that were not yet flushed.`;

const METHOD = `Every node of a real cluster runs in its own network namespace on one Linux machine, with default settings unless the script sets others. A firewall drops packets to make a partition, signals kill and pause the servers, and a disk is lost by deleting the data directory. Each node has its own client. The same node leads at the first step in the real cluster and in the simulator. In the scripts named \`drawn-…\`, the faults, times and requests were drawn at random.

Real runs of one script differ from each other where a request races a timeout. A simulated answer counts as equal if at least one real run has the same outcome, value and error, and a similar duration: within 1.5 s of the range of those runs, to allow for load on the measuring machine.

- **Redis Cluster.** The simulator models Jedis, which neither Debian nor conda-forge packages. The measurements use a small client written for the purpose, which caches slots and retries by the rules in Jedis's source. They therefore test the model of the servers, but are no independent test of the model of the client. Both clients pause at random before a retry, which causes most of the differences in duration.
- **MongoDB.** On one machine all members are equally near, so the driver is told by a tag to prefer its own member. Connection numbers and durations in error messages are ignored.
- **ZooKeeper.** A client that is looking for a server reports \`ConnectionLoss\` after up to 10 s, depending on where it is in its list of servers. That duration is not compared.
- **CouchDB.** Revisions are computed as the server computes them, so the same edit wins a conflict. A separate test compares the winner and the conflicts of random revision trees with those that PouchDB finds.
- **All systems.** Errors that report a refused connection count as equal whatever address they name.

The scripts and all real answers are in [test/measured](../../test/measured/README.md). \`npm run compare\` prints the differences, and \`npm run measure\` runs a script on real servers on your machine. A test fails if an answer differs that is not listed below, or if a listed one no longer does.`;
