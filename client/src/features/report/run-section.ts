import { describeDamage } from '#shared/analysis/damage.ts';
import { isCanvas } from '#shared/workloads/canvas.ts';
import type { PastQuestion } from '#shared/wire/past-question.ts';
import { momentsOf } from '../../moments/key-moments.ts';
import { canvasNamer, type CanvasNamer } from '../../text/canvas-names.ts';
import { clockTime } from '../../text/format.ts';
import { judgeWords as words } from '../analysis/words.ts';
import type { ReportedRun } from './content.ts';
import { escape } from '../../text/escape.ts';
import { questionSection } from './questions.ts';
import { heading, list, operationTable, scoreTables, verdictTable } from './tables.ts';
import { reportWords } from './words.ts';

/** A round has dozens, which would fill pages between the chapters. */
const UNFOLDED_ANOMALIES_MAX = 10;

/** What a report adds to the story about one run. `level`: that of its headings. */
export function runSection(run: ReportedRun, questions: readonly PastQuestion[], level: number): string {
  const { judgement } = run.analysed;
  const name = canvasNamer(run.analysed.operations, null);
  const scope = isCanvas(run.script.header) ? `<p>${reportWords.wholeRecording}</p>` : '';
  const part = (title: string, body: string): string =>
    body === '' ? '' : `${heading(level, title)}\n${body}`;
  return [
    questionSection(questions, level),
    part(words.scorecard, scope + scoreTables(judgement.scorecard, judgement.gap)),
    part(words.verdicts, verdictTable(run.analysed, name)),
    part(words.anomaliesTitle, anomalyList(run, name)),
    part(words.damage, damageList(run)),
    part(words.moments, momentList(run)),
    part(words.operations, folded(run.analysed.operations.length, operationTable(run.analysed, run.names))),
  ].join('\n');
}

function anomalyList({ analysed: { judgement } }: ReportedRun, name: CanvasNamer): string {
  const lines = judgement.anomalies.map(
    ({ kind, at, story }) => `<b>${clockTime(at)} ${escape(words.anomaly[kind])}</b> ${escape(name(story))}`,
  );
  const anomalies = list(lines, words.noAnomalies(judgement.gap));
  return lines.length > UNFOLDED_ANOMALIES_MAX ? folded(lines.length, anomalies) : anomalies;
}

function damageList({ analysed: { findings } }: ReportedRun): string {
  if (findings === undefined) return '';
  const lines = findings.map(
    (finding) => `<b>${escape(describeDamage(finding))}</b> ${escape(words.cause(finding))}`,
  );
  return list(lines, words.noDamage);
}

/** What was done to the cluster. What each node noticed is left to the replay. */
function momentList({ script }: ReportedRun): string {
  const moments = momentsOf(script.entries.filter(({ command }) => command.kind !== 'presence'));
  return list(
    moments.map(({ at, text }) => `<b>${clockTime(at)}</b> ${escape(text)}`),
    words.nothing,
  );
}

function folded(count: number, markup: string): string {
  return `<details><summary>${reportWords.showAll(count)}</summary>\n${markup}</details>`;
}
