import path from 'node:path';
import { describe, expect, test } from 'vitest';
import { manualFiles } from '#scripts/support/manual/pages.ts';
import { isProductPage } from './support/product-pages.ts';

const docs = path.join(import.meta.dirname, '../docs');
const files = manualFiles(docs);
const pages = [...files].filter(([file]) => file.endsWith('.html'));

test('every link, anchor and image in the built manual leads to something that is shipped with it', () => {
  const broken = pages.flatMap(([file, html]) => {
    // The header and the footer lead to the product's other files.
    const body = html.slice(html.indexOf('</header>'), html.indexOf('<footer>'));
    const links = [...body.matchAll(/ (?:href|src)="(?![a-z]+:)([^"]*)"/g)].map(([, link]) => link);
    return links
      .filter((link) => {
        const [page, anchor] = link.split('#');
        if (link.startsWith('../../') && isProductPage(link.slice('../..'.length))) return false;
        const target = files.get(page === '' ? file : path.posix.join(path.posix.dirname(file), page));
        return target === undefined || (anchor !== undefined && !target.includes(` id="${anchor}"`));
      })
      .map((link) => `${file}: ${link}`);
  });
  expect(broken).toEqual([]);
  expect(files.get('teaching/shop.html')).toContain('<a href="../../plan/class-3">');
  expect(files.get('index.html')).toContain('<a href="teaching/first-class.html">');
});

test('every page has the site’s header, and the files that it needs', () => {
  expect(files.get('teaching/shop.html')).toContain('<a href="../../lessons">Lessons</a>');
  expect(pages.filter(([, html]) => !/<header>.*<svg.*<circle.*<\/header>/s.test(html))).toEqual([]);
  expect(files.get('manual.css')).toMatch(/--font:.*\.logo \{.*nav a \{.*url\('inter\.woff2'\)/s);
  expect([...files.keys()]).toEqual(expect.arrayContaining(['inter.woff2', 'theme.js']));
});

test('the sidebar marks the page that it is on', () => {
  const unmarked = pages.filter(([, html]) => !html.includes('aria-current="page"')).map(([file]) => file);
  // Every other page belongs in a list of docs/README.md.
  expect(unmarked).toEqual(['index.html']);
});

describe('the open group of the sidebar', () => {
  const openGroupOf = (address: string) => /<details open>.*?<\/details>/s.exec(files.get(address))[0];

  test('on the front page, it has the nine pages that a teacher needs', () => {
    const links = [...openGroupOf('index.html').matchAll(/href="teaching\/(.*?)\.html"/g)];
    expect(links.map(([, page]) => page)).toEqual([
      'first-class',
      'live-class',
      'three-regions',
      'reads',
      'shop',
      'lessons',
      'homework',
      'marks',
      'troubleshooting',
    ]);
  });

  test('on any other teaching page, it is Details, with its subheadings as labels', () => {
    expect(openGroupOf('teaching/semester.html')).toMatch(
      /<summary>Details<\/summary>.*<p>After class<\/p><ul><li><a href="semester.html" aria-current="page">/,
    );
  });
});

test('the built manual loads nothing from other hosts', () => {
  expect(pages.filter(([, html]) => /<(script|img|link)[^>]*"(https?:)?\/\//.test(html))).toEqual([]);
});
