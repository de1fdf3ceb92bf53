import { describeDamage } from '../../../../shared/analysis/damage.ts';
import { PHASE_TITLES } from '../../../../shared/analysis/narrative/model.ts';
import { planOf } from '../../../../shared/engine/engines.ts';
import { scenesFor } from '../../../../shared/teaching/captions.ts';
import type { RecordedLesson } from '../../../../shared/wire/recorded-lesson.ts';
import { clockTime, LOCALE } from '../../text/format.ts';
import { judgeWords as words } from '../analysis/words.ts';
import type { KeyMoment } from '../../moments/key-moments.ts';
import type { Enclosed, Figure, ReportContent } from './content.ts';
import { escape } from './escape.ts';
import { questionSection } from './questions.ts';
import { list, operationTable, scoreTables, verdictTable } from './tables.ts';
import { reportWords } from './words.ts';

/** One HTML file that holds everything itself: it opens from a disk, without a server and without a network. */
export function reportHtml({
  script,
  lesson,
  analysed,
  moments,
  names,
  figures,
  questions,
  replay,
}: ReportContent): string {
  const { judgement } = analysed;
  const { header } = script;
  const system = planOf(header).system.title;
  const title = lesson === null ? words.reportTitle(system) : reportWords.lessonTitle(lesson.title, system);
  const label = [header.opened ?? '', header.workload].filter((part) => part !== '').join(' · ');
  return `<!doctype html>
<html lang="${LOCALE}">
<head>
<meta charset="utf-8">
<meta name="viewport" content="width=device-width, initial-scale=1">
<meta http-equiv="Content-Security-Policy" content="default-src 'none'; img-src data:; style-src 'unsafe-inline'; script-src 'unsafe-inline'">
<title>${escape(title)}</title>
<style>${SWITCH}</style>
<style id="paper">${STYLE}</style>
${replay === null ? '' : `<style id="desk" media="not all">${replay.style.replaceAll('</', '<\\/')}</style>`}
</head>
<body>
<article id="report">
<h1>${escape(title)}</h1>
<p>${escape(label)}</p>
${replay === null ? '' : `<p><a class="open" href="#replay">${escape(words.openReplay)}</a></p>`}
${lessonSteps(lesson, script)}
${figures.length === 0 ? '' : `<h2>${words.story}</h2>\n${figures.map(figure).join('\n')}`}
${questionSection(questions)}
<h2>${words.scorecard}</h2>
${scoreTables(judgement.scorecard, judgement.gap)}
<h2>${words.verdicts}</h2>
${verdictTable(analysed)}
<h2>${words.anomaliesTitle}</h2>
${list(
  judgement.anomalies.map(
    ({ kind, at, story }) => `<b>${clockTime(at)} ${escape(words.anomaly[kind])}</b> ${escape(story)}`,
  ),
  words.noAnomalies(judgement.gap),
)}
${damageSection(analysed)}
<h2>${words.moments}</h2>
${momentList(moments)}
<h2>${words.operations}</h2>
<div class="wide">${operationTable(analysed, names)}</div>
<footer>${words.reportFooter}</footer>
</article>
${replay === null ? '' : enclosed(replay, lesson)}
</body>
</html>
`;
}

function damageSection({ findings }: ReportContent['analysed']): string {
  if (findings === undefined) return '';
  const lines = findings.map(
    (finding) => `<b>${escape(describeDamage(finding))}</b> ${escape(words.cause(finding))}`,
  );
  return `<h2>${words.damage}</h2>\n${list(lines, words.noDamage)}`;
}

function lessonSteps(lesson: RecordedLesson | null, { entries, until }: ReportContent['script']): string {
  const scenes = lesson?.captions ? scenesFor(lesson.captions, entries) : [];
  const steps = scenes
    .filter((scene) => scene.until <= until)
    .map(
      ({ caption, outcome }) => `${escape(caption)}${outcome === null ? '' : ` <b>${escape(outcome)}</b>`}`,
    );
  return steps.length === 0 ? '' : `<h2>${escape(reportWords.steps)}</h2>\n${list(steps, '')}`;
}

function figure({ phase, at, text, still }: Figure): string {
  const caption = `<b>${clockTime(at)} ${PHASE_TITLES[phase]}.</b> ${escape(text)}`;
  if (still === null) return `<p>${caption}</p>`;
  return `<figure>
<figcaption>${caption}</figcaption>
<img src="${escape(still.url)}" width="${still.width}" height="${still.height}" alt="${escape(still.description)}">
</figure>`;
}

function momentList(moments: readonly KeyMoment[]): string {
  return list(
    moments.map(({ at, text }) => `<b>${clockTime(at)}</b> ${escape(text)}`),
    words.nothing,
  );
}

function enclosed({ script, engine, recording }: Enclosed, lesson: RecordedLesson | null): string {
  return `<div id="replay"></div>
<script type="text/plain" id="recording" data-packing="${recording.packing}" data-lesson="${escape(JSON.stringify(lesson))}">${recording.text}</script>
${engine === null ? '' : `<script>${inline(engine)}</script>`}
<script>${inline(script)}</script>`;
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
h2 { margin: 2rem 0 0.5rem; font-size: 1.25rem; }
h3 { margin: 1.25rem 0 0.25rem; font-size: 1rem; }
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
