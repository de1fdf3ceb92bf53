import path from 'node:path';
import { expect, test } from 'vitest';
import { manualFiles } from '#scripts/support/manual/pages.ts';

const files = manualFiles(path.join(import.meta.dirname, '../docs'));
const pages = [...files].filter(([file]) => file.endsWith('.html'));

test('every link, anchor and image in the built manual leads to something that is shipped with it', () => {
  const broken = pages.flatMap(([file, html]) => {
    const body = html.slice(html.indexOf('<main>'));
    const links = [...body.matchAll(/ (?:href|src)="(?![a-z]+:)([^"]*)"/g)].map(([, link]) => link);
    return links
      .filter((link) => {
        const [page, anchor] = link.split('#');
        const target = files.get(page === '' ? file : path.posix.join(path.posix.dirname(file), page));
        return target === undefined || (anchor !== undefined && !target.includes(` id="${anchor}"`));
      })
      .map((link) => `${file}: ${link}`);
  });
  expect(broken).toEqual([]);
  expect(files.get('index.html')).toContain('<a href="teaching/first-class.html">');
});

test('every page has the site’s header, and the files that it needs', () => {
  expect(files.get('teaching/shop.html')).toContain('<a href="../../lessons">Lessons</a>');
  expect(pages.filter(([, html]) => !/<header>.*<svg.*<circle.*<\/header>/s.test(html))).toEqual([]);
  expect(files.get('manual.css')).toMatch(/--font:.*\.logo \{.*nav a \{.*url\('inter\.woff2'\)/s);
  expect([...files.keys()]).toEqual(expect.arrayContaining(['inter.woff2', 'theme.js']));
});

test('a page that has moved keeps its former address', () => {
  expect(files.get('teaching/claims.html')).toContain('Claims about the CAP theorem');
});

test.each([
  ['teaching/homework.html', 'try-it-alone'],
  ['reference/benchmarks.html', 'the-canvas'],
  ['internals/architecture.html', 'the-account-and-the-control-replay'],
  ['internals/stage.html', 'the-map'],
])('a renamed section of %s keeps its former anchor #%s', (page, anchor) => {
  expect(files.get(page)).toContain(` id="${anchor}"`);
});

test('the built manual loads nothing from other hosts', () => {
  expect(pages.filter(([, html]) => /<(script|img|link)[^>]*"(https?:)?\/\//.test(html))).toEqual([]);
});
