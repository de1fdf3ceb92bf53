import { readdirSync, readFileSync } from 'node:fs';
import path from 'node:path';
import { Marked, type Tokens } from 'marked';
import { gfmHeadingId } from 'marked-gfm-heading-id';
import { frameFiles, headerOf } from './frame.ts';

/** Pages that earlier releases had at another address. Their links must work from both folders. */
const FORMER_ADDRESSES = new Map([['reference/claims.md', 'teaching/claims.html']]);

/** By page and heading: the anchors that earlier releases had for that section. */
const FORMER_ANCHORS: Readonly<Record<string, Readonly<Record<string, readonly string[]>>>> = {
  'teaching/homework.md': { 'play-alone': ['try-it-alone'], 'set-homework': ['the-result-file'] },
  'teaching/free-play.md': { 'reading-the-picture': ['how-a-request-ends', 'what-became-of-a-write'] },
  'teaching/results.md': { 'the-classs-story': ['replays'], 'grades-and-reports': ['analysing-a-run'] },
  'teaching/scorm.md': { 'the-score': ['what-the-package-reports'] },
  'reference/benchmarks.md': {
    'a-lecture-of-1000': ['box-office-with-1000'],
    'a-live-round-with-1000': ['the-canvas', 'three-regions', 'the-shop'],
    'opening-a-page': ['the-students-page'],
    'other-parts': ['decisions-in-box-office', 'expensive-lesson-files'],
  },
  'internals/architecture.md': {
    'the-network-state-and-the-control-replay': ['the-account-and-the-control-replay'],
  },
  'internals/stage.md': { 'the-groups-cards': ['the-map'] },
};

/** The manual as a static site: a page for each Markdown file, the images and the frame's files, by path. */
export function manualFiles(docs: string): ReadonlyMap<string, string | Buffer> {
  const files = frameFiles();
  for (const entry of readdirSync(docs, { recursive: true, withFileTypes: true })) {
    if (!entry.isFile()) continue;
    const source = path.join(entry.parentPath, entry.name);
    const file = path.relative(docs, source).split(path.sep).join('/');
    if (file.endsWith('.md')) files.set(htmlNameOf(file), pageOf(file, readFileSync(source, 'utf8')));
    else files.set(file, readFileSync(source));
    const former = FORMER_ADDRESSES.get(file);
    if (former !== undefined) files.set(former, pageOf(file, readFileSync(source, 'utf8')));
  }
  return files;
}

function htmlNameOf(link: string): string {
  return link.replace(/\bREADME\.md(?=#|$)/, 'index.md').replace(/\.md(?=#|$)/, '.html');
}

function pageOf(file: string, markdown: string): string {
  const folder = path.posix.dirname(file);
  const up = '../'.repeat(file.split('/').length - 1);
  const title = /^# (.*)$/m.exec(markdown)?.[1] ?? file;
  const marked = new Marked(gfmHeadingId(), {
    renderer: {
      html: ({ text }): string => escape(text),
      link({ href, tokens }: Tokens.Link): string {
        const text = this.parser.parseInline(tokens);
        if (/^[a-z]+:/.test(href)) return `<a href="${escape(href)}">${text}</a>`;
        // Source files are not part of the product.
        const isOutside = path.posix.join(folder, href).startsWith('../');
        return isOutside ? text : `<a href="${escape(htmlNameOf(href))}">${text}</a>`;
      },
    },
  });
  // A wide table or listing scrolls, so a keyboard must be able to reach it.
  const body = marked
    .parse(markdown, { async: false })
    .replace(/<(pre|table)>/g, '<$1 tabindex="0">')
    .replace(/<h\d id="([^"]*)">/g, (heading, id: string) => heading + formerAnchorsOf(file, id))
    .replace(/<code\b/g, '<code translate="no"');
  return `<!doctype html>
<html lang="en">
<head>
<meta charset="utf-8">
<meta name="viewport" content="width=device-width, initial-scale=1">
<title>${escape(title)} · Quorum Call</title>
<link rel="icon" href="${up}../icon.svg">
<link rel="stylesheet" href="${up}manual.css">
<script src="${up}theme.js"></script>
</head>
<body>
${headerOf(up)}
<main>
${body}</main>
</body>
</html>
`;
}

function formerAnchorsOf(file: string, id: string): string {
  return (FORMER_ANCHORS[file]?.[id] ?? []).map((former) => `<span id="${former}"></span>`).join('');
}

function escape(text: string): string {
  return text.replace(/[&<>"]/g, (character) => `&#${character.charCodeAt(0)};`);
}
