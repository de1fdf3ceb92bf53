import type { CoverageGap } from '#shared/analysis/coverage.ts';
import type { Consistency } from '#shared/checker/consistencies.ts';
import type { TargetResult } from '#shared/checker/scorecard.ts';
import { ANSWER_MAX, type ServiceOutcome } from '#shared/checker/served.ts';
import type { RunAnomaly, ConsistencyVerdict } from '#shared/analysis/judge.ts';
import type { AttributedDamage } from '#shared/analysis/trace-damage.ts';
import { outcomeName, outcomePhrase } from '#shared/describe/outcomes/outcome-text.ts';
import type { AppliedDecision } from '#shared/sim/decision.ts';
import { moveText } from '../../text/decisions.ts';
import { clockTime, counted, duration } from '../../text/format.ts';
import { formatList } from '#shared/text/lists.ts';

const OPERATIONS = { one: 'operation', other: 'operations' };
const KEYS = { one: 'key', other: 'keys' };

const CONSISTENCY_NAMES: Readonly<Record<Consistency, string>> = {
  linearizable: 'Linearizable',
  sequential: 'Sequential',
  'causal-convergence': 'Causal convergence',
  causal: 'Causal',
  'read-your-writes': 'Read your writes',
  'monotonic-reads': 'Monotonic reads',
  'monotonic-writes': 'Monotonic writes',
  'writes-follow-reads': 'Writes follow reads',
  'bounded-staleness': 'Bounded staleness',
  eventual: 'Eventual',
};

function modelsOf(verdicts: readonly ConsistencyVerdict[]): string {
  return formatList(
    verdicts.map(({ consistency }) => CONSISTENCY_NAMES[consistency]),
    'commas',
  );
}

const GAPS: Readonly<Record<CoverageGap, string>> = {
  'no-reads':
    'Not tested: no read succeeded, so a stale copy could not show. Read on each side of a partition.',
  'no-reads-across-partition':
    'Not tested: during the partition, nobody tried to read what another side had written. Write on one side, then read on the other.',
};

/** Words of the judge: verdicts, scorecard, what-if, report. */
export const judgeWords = {
  title: 'Judge',
  working: (percent: number): string => `Checking the history: ${percent} %`,
  failed: (why: string): string => `Couldn’t check this run: ${why}.`,
  waiting: 'There are no operations yet.',

  verdicts: 'Verdicts',
  verdict: {
    ok: 'holds',
    violated: 'violated',
    unknown: 'undecided',
    vacuous: 'not tested',
  } satisfies Record<ConsistencyVerdict['verdict'], string>,
  brokenAt: (at: number): string => `since ${clockTime(at)}`,
  holdsSoFar: 'holds so far',
  brokenLater: (at: number): string => `(violated at ${clockTime(at)})`,
  notTestedModels: (count: number): string =>
    `${counted(count, { one: 'model', other: 'models' })} that this run didn’t test`,
  /** All models that are undecided, in a line. */
  notDecided: (open: readonly ConsistencyVerdict[]): string => `Undecided: ${modelsOf(open)}`,
  openFor: (reason: string, open: readonly ConsistencyVerdict[]): string =>
    `${modelsOf(open.filter((verdict) => verdict.reason === reason))}: ${reason}.`,
  consistencies: CONSISTENCY_NAMES,
  meanings: {
    linearizable:
      'Every operation appears to take effect at one instant between its request and its response, as if there were a single copy.',
    sequential: 'All results fit one total order that respects the order of each client’s own operations.',
    'causal-convergence': 'Causal consistency, and all clients also agree on the order of concurrent writes.',
    causal: 'Nobody sees an effect before its cause.',
    'read-your-writes': 'A client never reads a value older than its own last write.',
    'monotonic-reads': 'A client never reads a value older than one it has already read.',
    'monotonic-writes': 'Each client’s writes take effect in the order it made them.',
    'writes-follow-reads': 'A write is ordered after the writes that its client had already read.',
    'bounded-staleness': 'No read is staler than the target you set, or than 5 s if you set none.',
    eventual: 'Once writes stop, all replicas converge.',
  } satisfies Record<Consistency, string>,
  witness: 'Counterexample',
  untested: (keys: readonly { readonly why: string }[]): string =>
    keys.length > 6
      ? `Not checked: ${counted(keys.length, KEYS)}. ${keys[0]?.why ?? ''}`
      : `Not checked: ${keys.map(({ why }) => why).join(' ')}`,

  anomaliesTitle: 'Anomalies',
  noAnomalies: (gap: CoverageGap | null): string => (gap === null ? 'No known anomalies found.' : GAPS[gap]),
  /** No stale reads means nothing if nobody looked. */
  staleCount: (count: number, gap: CoverageGap | null): string =>
    gap === null ? String(count) : 'not tested',
  anomaly: {
    'stale read': 'Stale read',
    'lost acknowledged write': 'Acknowledged write lost',
    'lost update': 'Lost update',
    'dirty read': 'Dirty read',
    'double spend': 'Double spend',
    'oversold stock': 'Oversold',
    'two lock holders': 'Two lock holders',
    'double booking': 'Double booking',
    'done twice': 'Applied twice',
    'money made or lost': 'Money created or lost',
    'resurrected delete': 'Deleted data came back',
    'diverged replicas': 'Replicas diverged',
    'two leaders': 'Two leaders in one term',
    'copies differ': 'Copies differ',
    overdraft: 'Overdraft',
    'concurrent values': 'Conflicting values',
  } satisfies Record<RunAnomaly['kind'], string>,

  damage: 'Decisions by hand',
  noDamage: 'No decision did any damage.',
  cause: ({ move }: AttributedDamage): string =>
    move === null ? 'It would also have happened if every node had followed the rule.' : moveText(move),
  replayMove: ({ node, opened }: AppliedDecision): string => `See what ${node} saw at ${clockTime(opened)}`,

  scorecard: 'Scorecard',
  bySide: 'By side',
  byGroup: 'By group',
  everybody: 'Everybody',
  columns: {
    who: 'Who',
    lasted: 'Duration',
    ok: outcomeName('ok'),
    fail: outcomeName('fail'),
    info: outcomeName('info'),
    late: 'too late',
    open: outcomeName('open'),
    down: 'node down',
    availability: 'Available',
    median: 'Median',
    p99: '99 %',
    stale: 'Stale',
    lost: 'Lost',
  },
  legend: {
    ok: outcomePhrase('ok'),
    fail: outcomePhrase('fail'),
    info: outcomePhrase('info'),
    late: `no response in ${ANSWER_MAX / 1000} s, or before the heal`,
    open: outcomePhrase('open'),
    down: 'node down',
  } satisfies Record<ServiceOutcome, string>,
  available: `Available: the share of requests to running nodes that succeeded within ${ANSWER_MAX / 1000} s, without waiting for a heal. Requests that have been waiting for less than that are not counted yet.`,
  countsAs: {
    ok: 'yes',
    fail: 'no',
    info: 'no',
    late: `no: no response in ${ANSWER_MAX / 1000} s`,
    waited: 'no: it waited for the heal',
    open: 'not counted: pending',
    down: 'not counted: node down',
  } satisfies Record<ServiceOutcome | 'waited', string>,
  notTested: 'not tested',
  share: (share: number | null): string =>
    share === null ? 'not tested' : `${Math.floor(share * 1000) / 10} %`,
  latency: (ms: number | null): string => (ms === null ? '–' : duration(ms)),
  outcomesChart: 'Operation outcomes',
  timeChart: 'Keys on which replicas differ, over time',
  timeTable: 'Show as a table',
  at: 'At',
  keys: 'Keys that differ',
  withoutQuorum: 'No side could write',
  splitBrain: 'More than one side could write',
  longestDivergence: 'Longest divergence',
  conflicts: 'Conflicts',
  conflictsText: (opened: number, merged: number): string => `${opened} opened, ${merged} merged`,
  times: (ms: number, count: number): string => (count === 0 ? 'never' : `${duration(ms)}, ${count}×`),

  seenSince: (at: number): string =>
    `Figures by side start at ${clockTime(at)}, when this page began following the class.`,
  backfill: 'Count from the beginning',
  recollecting: (percent: number): string =>
    `Loading what happened before this page was opened: ${percent} %`,
  askAll: 'Check all models now',
  asOf: (at: number | null): string =>
    at === null
      ? 'The weaker models are checked on request.'
      : `The weaker models were checked at ${clockTime(at)}.`,

  targets: 'Targets',
  availabilityAim: 'Minimum availability (%)',
  windowAim: 'Maximum staleness (ms)',
  kept: {
    kept: 'met',
    broken: 'violated',
    'not tested': 'not tested',
    unknown: 'undecided',
  } satisfies Record<TargetResult, string>,

  whatIf: 'What if…',
  differentFrom: 'Branch from',
  theBeginning: 'the beginning',
  fromTheBeginning: 'From the beginning',
  fromHere: (at: number): string => `From here: ${clockTime(at)}`,
  turningPoint: 'Or from a turning point',
  endsThen: (text: string): string => `${text}: ends at that point`,
  replaces:
    'At that moment a new cluster takes over, with all acknowledged writes, the same partitions and the same nodes down. Pending operations never get a response.',
  oneUntil: (at: number): string => `Both runs are the same until ${clockTime(at)}.`,
  handedOver: (system: string, carried: number, missed: number): string =>
    `${system} took over with ${counted(carried, OPERATIONS)} that had been acknowledged${missed === 0 ? '' : `; ${missed} could not be replayed`}.`,
  system: 'System',
  asRecorded: (title: string): string => `${title}, as recorded`,
  knobs: 'Settings',
  faults: 'Leave out',
  choiceAt: (move: AppliedDecision): string => `${clockTime(move.opened)} ${moveText(move)}`,
  faultTime: (text: string): string => `${text}: time in seconds`,
  anyNode: 'Any node',
  original: 'Original',
  figures: 'Figures and verdicts',
  figuresScope: 'These cover the recording from its beginning to the end of this chapter.',
  laterStart: 'Branch off later',
  followRule: (count: number): string =>
    `Follow the rule in the ${counted(count, { one: 'decision', other: 'decisions' })} that departed from it`,
  singleDecisions: 'Single decisions',
  changedRun: (system: string): string => `What if: ${system}`,
  same: 'The two runs are identical, event for event.',
  differs: (at: number): string => `The runs diverge at ${clockTime(at)}.`,
  nothing: 'nothing happened',
  skipped: (count: number): string => `${counted(count, OPERATIONS)} or commands were skipped in this run:`,
  save: 'Save this run as a recording',
  compare: 'Compare systems',
  compareText: 'Runs the same operations and faults on every system.',
  compareBots:
    'Bots add requests on every side of every fault, because a class sends too few to show how a system behaves. Request options are left out, since each system has its own.',
  askedByBots: (count: number): string =>
    `In both runs, bots add requests on every side of every fault. The figures include their ${counted(count, OPERATIONS)}.`,
  tooLittle: 'too few reads',
  stop: 'Stop',
  cannot: 'cannot run',
  linearizable: 'Linearizable',
  skippedShort: 'Skipped',

  reveal: (node: string): string => `What happened to ${node}’s operations`,
  revealNone: (node: string): string => `${node} ran no operations.`,
  anomalies: { lost: 'lost', stale: 'stale' },
  asReported: 'as reported',
  truthReasons: {
    stale: 'The value had been overwritten before you read it.',
    pending: 'The run ended before a response arrived.',
  },
  believed: 'You were told',
  truth: 'What really happened',

  files: 'Report',
  report: 'Report (HTML)',
  preparing: 'Preparing the report…',
  withoutReplay: 'The report leaves out the replay, which isn’t available on this server.',
  openReplay: 'Open the replay',
  backToReport: 'Back to the report',
  story: 'What happened',
  csv: 'Operations (CSV)',
  withNames: 'Include names',
  reportTitle: (system: string): string => `A class with ${system}`,
  consistency: 'Model',
  verdictColumn: 'Verdict',
  why: 'Why',
  moments: 'Moments',
  operations: 'Operations',
  reportColumns: ['At', 'Node', 'Person', 'Operation', 'Outcome', 'Took (ms)', 'Mark', 'Available'],
  reportFooter:
    'All times are virtual times in the simulated cluster. Verdicts come from checking the recorded history, not from what a system claims to guarantee.',
} as const;
