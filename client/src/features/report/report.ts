import { capEvidenceOf, tradeOffOf } from '../../../../shared/analysis/trade-off.ts';
import { locationOf } from '../../../../shared/classroom/recording-id.ts';
import { planOf } from '../../../../shared/engine/engines.ts';
import { LOCALE } from '../../text/format.ts';
import { judgeWords as words } from '../analysis/words.ts';
import { capConclusion, guaranteeLines } from '../results/trade-off-text.ts';
import { t } from '../results/messages.ts';
import type { EnclosedPlayer, ReportContent, ReportedRun } from './content.ts';
import { escape } from './escape.ts';
import { questionSection } from './questions.ts';
import { runSection } from './run-section.ts';
import { heading, table } from './tables.ts';
import { reportWords } from './words.ts';

/** One HTML file that holds everything itself: it opens from a disk, without a server and without a network. */
export function reportHtml(content: ReportContent): string {
  const { runs, isPartial, questions, player } = content;
  const acts = [...new Set([...runs.map(actOf), ...questions.map(({ act }) => act)])].sort((a, b) => a - b);
  const only = runs.length === 1 && acts.length === 1 ? runs[0] : undefined;
  const title = only === undefined ? reportWords.classTitle : singleRunTitle(only);
  const parts =
    only === undefined
      ? [overview(runs), ...acts.map((act) => actSection(act, content))]
      : [introduction(only, content), runSection(only, questions, 2)];
  return `<!doctype html>
<html lang="${LOCALE}">
<head>
<meta charset="utf-8">
<meta name="viewport" content="width=device-width, initial-scale=1">
<meta http-equiv="Content-Security-Policy" content="default-src 'none'; img-src data:; style-src 'unsafe-inline'; script-src 'unsafe-inline'">
<title>${escape(title)}</title>
<style>${SWITCH}</style>
<style id="paper">${STYLE}</style>
${player === null ? '' : `<style id="desk" media="not all">${player.style.replaceAll('</', '<\\/')}</style>`}
</head>
<body>
<article id="report">
<h1>${escape(title)}</h1>
${isPartial ? `<p><b>${reportWords.partial}</b></p>` : ''}
${parts.join('\n')}
<footer>${words.reportFooter}</footer>
</article>
${player === null ? '' : enclosed(player, runs)}
</body>
</html>
`;
}

function actOf({ script }: ReportedRun): number {
  return locationOf(script.header.id).act;
}

function subjectOf({ script, lesson }: ReportedRun): string {
  const system = planOf(script.header).system.title;
  return lesson === null ? system : reportWords.lessonTitle(lesson.title, system);
}

function singleRunTitle(run: ReportedRun): string {
  return run.lesson === null ? words.reportTitle(subjectOf(run)) : subjectOf(run);
}

function actTitle(run: ReportedRun): string {
  return t('titledAct', { number: actOf(run), title: subjectOf(run) });
}

/** What each system kept and paid, as on the closing wall. */
function overview(runs: readonly ReportedRun[]): string {
  const tested = runs.flatMap((run) => {
    const tradeOff = run.lesson === null ? tradeOffOf(run.analysed) : null;
    return tradeOff === null ? [] : [{ ...tradeOff, act: actTitle(run) }];
  });
  if (tested.length === 0) return '';
  const rows = tested.map((run) => [
    run.act,
    ...guaranteeLines(run).map(({ title, evidence }) => `${title}. ${evidence}`),
  ]);
  const shown = capEvidenceOf(tested);
  return table([reportWords.overview, ...rows]) + (shown === null ? '' : `<p>${capConclusion(shown)}</p>`);
}

/** An act can have several systems side by side, or nothing but questions. */
function actSection(act: number, content: ReportContent): string {
  const questions = content.questions.filter((question) => question.act === act);
  const parts = content.runs
    .filter((run) => actOf(run) === act)
    .flatMap((run, i) => [
      heading(2, actTitle(run)),
      introduction(run, content),
      runSection(run, i === 0 ? questions : [], 3),
    ]);
  if (parts.length === 0) parts.push(heading(2, t('act', { number: act })), questionSection(questions, 3));
  return `<section class="act">\n${parts.join('\n')}\n</section>`;
}

function introduction(run: ReportedRun, { runs, player }: ReportContent): string {
  const { id, opened, workload } = run.script.header;
  const facts = [opened ?? '', workload, reportWords.cluster(locationOf(id).cluster)];
  const label = `<p>${escape(facts.filter((fact) => fact !== '').join(' · '))}</p>`;
  if (player === null || run.recording === null) return label;
  return `${label}\n<p><a class="open" href="${replayHash(runs.indexOf(run))}">${escape(words.openReplay)}</a></p>`;
}

function replayHash(index: number): string {
  return index === 0 ? '#replay' : `#replay-${index + 1}`;
}

function enclosed({ script, engines }: EnclosedPlayer, runs: readonly ReportedRun[]): string {
  const recordings = runs.map(({ recording, lesson }, i) =>
    recording === null
      ? ''
      : `<script type="text/plain" data-hash="${replayHash(i)}" data-packing="${recording.packing}" data-lesson="${escape(JSON.stringify(lesson))}">${recording.text}</script>`,
  );
  const scripts = [...engines, script].map((text) => `<script>${inline(text)}</script>`);
  return ['<div id="replay"></div>', ...recordings, ...scripts].join('\n');
}

/** A script ends at the first end tag in it, wherever that stands. */
function inline(script: string): string {
  return script.replaceAll('</script', '<\\/script').replaceAll('<!--', '<\\!--');
}

const SWITCH = `
#replay { display: none; }
.replaying #report { display: none; }
.replaying #replay { display: block; }
`;

const STYLE = `
:root { color-scheme: light; }
body { max-width: 68rem; margin: 2rem auto; padding: 0 1rem; background: #fff; font: 1rem/1.45 system-ui, sans-serif; color: #0f172a; }
h1 { margin-bottom: 0.25rem; font-size: 2rem; letter-spacing: -0.015em; }
h2, .act h3 { margin: 2rem 0 0.5rem; font-size: 1.25rem; }
.act h2 { margin-top: 3rem; padding-top: 1rem; border-top: 3px solid; font-size: 1.6rem; }
h3, h4 { margin: 1.25rem 0 0.25rem; font-size: 1rem; }
table { border-collapse: collapse; margin: 0.5rem 0 1rem; font-size: 0.9rem; font-variant-numeric: tabular-nums; }
th, td { padding: 0.25rem 0.75rem 0.25rem 0; border-bottom: 1px solid #d3dae6; text-align: left; vertical-align: top; }
ol { padding-left: 1.2rem; }
.wide { overflow-x: auto; }
figure { margin: 0 0 1.5rem; }
img { display: block; width: 100%; height: auto; border: 1px solid #d3dae6; border-radius: 8px; }
figcaption { margin-bottom: 0.4rem; }
.open { display: inline-block; padding: 0.7rem 1.3rem; border-radius: 8px; background: #0f172a; color: #fff; font-weight: 650; text-decoration: none; }
.open:focus-visible { outline: 3px solid #2563eb; outline-offset: 2px; }
footer { margin-top: 2rem; color: #59637b; font-size: 0.85rem; }
@media print { .open { display: none; } figure { break-inside: avoid; } }
`;
