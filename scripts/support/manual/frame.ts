import { readFileSync } from 'node:fs';
import { createRequire } from 'node:module';
import path from 'node:path';

/* The manual's header and styles. They are taken from the pages' own, so that the two look alike. */

const FONT = '@fontsource-variable/inter/files/inter-latin-wght-normal.woff2';

/** Follows the choice that `client/src/ui/theme.svelte.ts` has stored, or else the device. */
const THEME_SCRIPT = `const { dataset } = document.documentElement;
dataset.theme = matchMedia('screen and (prefers-color-scheme: dark)').matches ? 'dark' : 'light';
try { dataset.theme = localStorage.getItem('quorum-call:theme') ?? dataset.theme; } catch {}
const { theme } = dataset;
addEventListener('beforeprint', () => (dataset.theme = 'light'));
addEventListener('afterprint', () => (dataset.theme = theme));
`;

/** The files that every page of the manual loads, by path. */
export function frameFiles(): Map<string, string | Buffer> {
  const styles = [
    readUiFile('styles/tokens.css'),
    contentOf('style', 'Logo.svelte'),
    contentOf('style', 'SiteHeader.svelte'),
    readFileSync(path.join(import.meta.dirname, 'manual.css'), 'utf8'),
  ];
  return new Map<string, string | Buffer>([
    ['manual.css', styles.join('\n')],
    ['theme.js', THEME_SCRIPT],
    ['inter.woff2', readFileSync(createRequire(import.meta.url).resolve(FONT))],
  ]);
}

/** `up` leads from the page to the manual's top folder. */
export function headerOf(up: string): string {
  const logo = `<svg viewBox="0 0 32 32" width="32" height="32" aria-hidden="true">${contentOf('svg', 'Logo.svelte')}</svg>`;
  return `<header>
<a class="home" href="${up}../"><span class="logo">${logo}<span class="name">Quorum Call</span></span></a>
<nav aria-label="Pages">
<a href="${up}../lessons">Lessons</a>
<a href="${up}../recordings">Recordings</a>
<a href="${up}index.html" aria-current="true">Manual</a>
</nav>
</header>`;
}

function readUiFile(file: string): string {
  return readFileSync(path.join(import.meta.dirname, '../../../client/src/ui', file), 'utf8');
}

function contentOf(tag: string, component: string): string {
  const content = new RegExp(`<${tag}[^>]*>(.*)</${tag}>`, 's').exec(readUiFile(component))?.[1];
  if (content === undefined) throw new Error(`${component} has no <${tag}>, which the manual needs`);
  return content;
}
