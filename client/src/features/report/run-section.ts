import { describeDamage } from '../../../../shared/analysis/damage.ts';
import { scenesFor } from '../../../../shared/teaching/captions.ts';
import type { PastQuestion } from '../../../../shared/wire/past-question.ts';
import { momentsOf } from '../../moments/key-moments.ts';
import { clockTime } from '../../text/format.ts';
import { judgeWords as words } from '../analysis/words.ts';
import type { Figure, ReportedRun } from './content.ts';
import { escape } from './escape.ts';
import { questionSection } from './questions.ts';
import { heading, list, operationTable, scoreTables, verdictTable } from './tables.ts';
import { reportWords } from './words.ts';
import { factText, phaseTitle } from '../../text/narrative/fact-text.ts';

/** Everything that a report says about one run. `level`: that of its headings. */
export function runSection(run: ReportedRun, questions: readonly PastQuestion[], level: number): string {
  const { judgement } = run.analysed;
  const part = (title: string, body: string): string =>
    body === '' ? '' : `${heading(level, title)}\n${body}`;
  return [
    part(reportWords.steps, lessonSteps(run)),
    part(words.story, run.figures.map(figure).join('\n')),
    questionSection(questions, level),
    part(words.scorecard, scoreTables(judgement.scorecard, judgement.gap)),
    part(words.verdicts, verdictTable(run.analysed)),
    part(words.anomaliesTitle, anomalyList(run)),
    part(words.damage, damageList(run)),
    part(words.moments, momentList(run)),
    part(words.operations, foldedOperations(run)),
  ].join('\n');
}

function anomalyList({ analysed: { judgement } }: ReportedRun): string {
  const lines = judgement.anomalies.map(
    ({ kind, at, story }) => `<b>${clockTime(at)} ${escape(words.anomaly[kind])}</b> ${escape(story)}`,
  );
  return list(lines, words.noAnomalies(judgement.gap));
}

function damageList({ analysed: { findings } }: ReportedRun): string {
  if (findings === undefined) return '';
  const lines = findings.map(
    (finding) => `<b>${escape(describeDamage(finding))}</b> ${escape(words.cause(finding))}`,
  );
  return list(lines, words.noDamage);
}

function lessonSteps({ lesson, script: { entries, until } }: ReportedRun): string {
  const scenes = lesson?.captions ? scenesFor(lesson.captions, entries) : [];
  const steps = scenes
    .filter((scene) => scene.until <= until)
    .map(
      ({ caption, outcome }) => `${escape(caption)}${outcome === null ? '' : ` <b>${escape(outcome)}</b>`}`,
    );
  return steps.length === 0 ? '' : list(steps, '');
}

function figure({ phase, at, fact, still }: Figure): string {
  const caption = `<b>${clockTime(at)} ${phaseTitle(phase)}.</b> ${escape(factText(fact))}`;
  if (still === null) return `<p>${caption}</p>`;
  return `<figure>
<figcaption>${caption}</figcaption>
<img src="${escape(still.url)}" width="${still.width}" height="${still.height}" alt="${escape(still.description)}">
</figure>`;
}

/** What was done to the cluster. What each node noticed is left to the replay. */
function momentList({ script }: ReportedRun): string {
  const moments = momentsOf(script.entries.filter(({ command }) => command.kind !== 'presence'));
  return list(
    moments.map(({ at, text }) => `<b>${clockTime(at)}</b> ${escape(text)}`),
    words.nothing,
  );
}

function foldedOperations({ analysed, names }: ReportedRun): string {
  return `<details><summary>${reportWords.operations(analysed.operations.length)}</summary>
<div class="wide">${operationTable(analysed, names)}</div></details>`;
}
