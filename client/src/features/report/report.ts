import { capEvidenceOf } from '#shared/analysis/trade-off.ts';
import { locationOf } from '#shared/classroom/recording-id.ts';
import { resolveHeader } from '#shared/engine/engines.ts';
import { isActChapter } from '#shared/story/chapter-scope.ts';
import { inEnglish, SOURCE_LANGUAGE } from '#shared/text/catalogue.ts';
import { t as analysisText } from '../analysis/messages.ts';
import { capConclusion } from '../story/conclusion/trade-off-text.ts';
import type { Note } from '../story/step.ts';
import type { EnclosedPlayer, ReportContent, ReportedRun, ReportedStory } from './content.ts';
import { escape } from '#client/src/text/escape.ts';
import { lessonHtml, quotingHtml } from './lesson-html.ts';
import { questionSection } from './questions.ts';
import { runSection } from './run-section.ts';
import { heading, table } from './tables.ts';
import { t } from './messages.ts';

/** One HTML file that holds everything itself: it opens from a disk, without a server and without a network. */
export function reportHtml(content: ReportContent): string {
  return inEnglish(() => documentOf(content));
}

function documentOf(content: ReportContent): string {
  const { story, runs, isPartial, questions, player } = content;
  const told = story?.story.chapters ?? [];
  const acts = [...new Set([...runs.map(actOf), ...[...told, ...questions].map(({ act }) => act)])].sort(
    (a, b) => a - b,
  );
  const only = runs.length === 1 && acts.length === 1 ? runs[0] : undefined;
  const title = only === undefined ? t('classTitle') : singleRunTitle(only);
  const parts = [
    only === undefined && story !== null ? overview(story) : '',
    ...acts.map((act) => actSection(act, content)),
  ];
  return `<!doctype html>
<html lang="${SOURCE_LANGUAGE}">
<head>
<meta charset="utf-8">
<meta name="viewport" content="width=device-width, initial-scale=1">
<meta http-equiv="Content-Security-Policy" content="default-src 'none'; img-src data:; style-src 'unsafe-inline'; script-src 'unsafe-inline'">
<title>${escape(title)}</title>
<style>${SWITCH}</style>
<style id="paper">${story?.style ?? ''}${STYLE}</style>
${player === null ? '' : `<style id="desk" media="not all">${player.style.replaceAll('</', '<\\/')}</style>`}
</head>
<body>
<article id="report">
<h1>${quotingHtml(title, only?.lesson?.title ?? null, questions[0]).html}</h1>
${isPartial ? `<p><b>${t('partial')}</b></p>` : ''}
${parts.join('\n')}
<footer>${analysisText('reportFooter')}</footer>
</article>
${player === null ? '' : enclosed(player, content)}
</body>
</html>
`;
}

function actOf({ script }: ReportedRun): number {
  return locationOf(script.header.id).act;
}

function subjectOf({ script, lesson }: ReportedRun): string {
  const system = resolveHeader(script.header).system.title;
  return lesson === null ? system : t('lessonTitle', { lesson: lesson.title, system });
}

function singleRunTitle(run: ReportedRun): string {
  return run.lesson === null ? analysisText('reportTitle', { system: subjectOf(run) }) : subjectOf(run);
}

/** Each chapter's result, as on the closing screens. */
function overview({ story, sections }: ReportedStory): string {
  const played = sections.filter(({ chapter }) => chapter !== null && isActChapter(chapter));
  const rows = played.map(({ title, outcome, textScope }) => [
    lessonHtml(title, textScope),
    { html: outcome.map(noteHtml).join(' ') },
  ]);
  const shown = capEvidenceOf(
    story.chapters.flatMap((one) => (one.kind === 'free-play' ? (one.tradeOff ?? []) : [])),
  );
  const conclusion = shown === null ? '' : `<p>${capConclusion(shown)}</p>`;
  return rows.length === 0
    ? ''
    : `<div class="detail">${table([[t('overview.chapter'), t('overview.result')], ...rows])}${conclusion}</div>`;
}

function noteHtml({ text, textScope }: Note): string {
  return lessonHtml(typeof text === 'string' ? text : text.map((part) => part.text).join(''), textScope).html;
}

/** An act's chapters, and then the tables of its runs. It can have several systems, or nothing but questions. */
function actSection(act: number, content: ReportContent): string {
  const { story, runs } = content;
  const chapters =
    story?.story.chapters.filter((one) => one.act === act).map(({ id }) => story.chapters.get(id)) ?? [];
  const questions = content.questions.filter((question) => question.act === act);
  const details = runs
    .filter((run) => actOf(run) === act)
    .flatMap((run, i) => [
      heading(
        2,
        quotingHtml(t('details', { subject: subjectOf(run) }), run.lesson?.title ?? null, questions[0]),
      ),
      introduction(run, content),
      runSection(run, i === 0 ? questions : [], 3),
    ]);
  if (details.length === 0) details.push(questionSection(questions));
  return `<div class="act">\n${chapters.join('\n')}\n<div class="detail">\n${details.join('\n')}\n</div>\n</div>`;
}

function introduction(run: ReportedRun, { runs, player }: ReportContent): string {
  const { header } = run.script;
  const { id, opened } = header;
  const date =
    opened === null
      ? ''
      : new Date(opened).toLocaleString(SOURCE_LANGUAGE, { dateStyle: 'long', timeStyle: 'short' });
  const facts = [
    date,
    resolveHeader(header).workload.title,
    t('cluster', { number: locationOf(id).cluster }),
  ];
  const label = `<p>${escape(facts.filter((fact) => fact !== '').join(' · '))}</p>`;
  if (player === null || run.recording === null) return label;
  return `${label}\n<p><a class="open" href="${replayHash(runs.indexOf(run))}">${escape(analysisText('openReplay'))}</a></p>`;
}

function replayHash(index: number): string {
  return index === 0 ? '#replay' : `#replay-${index + 1}`;
}

function enclosed({ script, engines }: EnclosedPlayer, { runs, story }: ReportContent): string {
  const hidden = story?.story.hiddenPictures.join() ?? '';
  const recordings = runs.map(({ recording, lesson }, i) =>
    recording === null
      ? ''
      : `<script type="text/plain" data-hash="${replayHash(i)}" data-packing="${recording.packing}" data-lesson="${escape(JSON.stringify(lesson))}">${recording.text}</script>`,
  );
  const scripts = [...engines, script].map((text) => `<script>${inline(text)}</script>`);
  return [`<div id="replay" data-hidden-pictures="${hidden}"></div>`, ...recordings, ...scripts].join('\n');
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
.typed-lines { white-space: pre-wrap; }
html { color-scheme: light; background: #fff; }
body { max-width: 68rem; margin: 2rem auto; padding: 0 1rem; font: 1rem/1.45 system-ui, sans-serif; color: #0f172a; }
h1 { margin-bottom: 0.75rem; font-size: 2rem; letter-spacing: -0.015em; }
.act { margin-top: 3rem; }
.detail h2 { margin: 2.5rem 0 0.5rem; padding-top: 1rem; border-top: 3px solid; font-size: 1.5rem; }
.detail h3 { margin: 2rem 0 0.5rem; font-size: 1.25rem; }
.detail h4 { margin: 1.25rem 0 0.25rem; font-size: 1rem; }
.detail p { margin: 0.75rem 0; }
.detail ol { padding-left: 1.6rem; list-style: decimal; }
.detail table { border-collapse: collapse; margin: 0.5rem 0 1rem; font-size: 0.9rem; font-variant-numeric: tabular-nums; }
.detail th, .detail td { padding: 0.25rem 0.75rem 0.25rem 0; border-bottom: 1px solid #d3dae6; text-align: left; vertical-align: top; }
.detail .wide { overflow-x: auto; }
.detail .open { display: inline-block; padding: 0.7rem 1.3rem; border-radius: 8px; background: #0f172a; color: #fff; font-weight: 650; text-decoration: none; }
.detail .open:focus-visible { outline: 3px solid #2563eb; outline-offset: 2px; }
footer { margin-top: 2rem; color: #59637b; font-size: 0.85rem; }
@media print { .detail .open { display: none; } }
`;
