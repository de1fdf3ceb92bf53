import path from 'node:path';
import { escape, plainTextOf } from './html.ts';
import { FRONT_PAGE, type Page } from './markdown.ts';

type Entry = { readonly address: string; readonly label: string };
type Group = { readonly heading: string; readonly entries: readonly Entry[] };

/** The contents beside every page. They repeat the lists of the front page, and need no script. */
export class Sidebar {
  readonly #pages: readonly Page[];
  readonly #groups: readonly Group[];

  constructor(pages: readonly Page[]) {
    this.#pages = pages.toSorted((a, b) => a.title.localeCompare(b.title, 'en'));
    const sections = pages.find(({ address }) => address === FRONT_PAGE)?.sections ?? [];
    this.#groups = sections
      .map(({ heading, html }) => ({ heading, entries: listedPagesOf(html) }))
      .filter(({ entries }) => entries.length > 0);
  }

  /** The list follows its `<details>` instead of lying inside, so that a wide window can show it while that is closed. */
  htmlFor(current: Page): string {
    const groups = this.#groups.map(({ heading, entries }) => {
      const isOpen = entries.some((entry) => leadsTo(entry, current));
      const summary = `<summary>${escape(heading)}</summary>`;
      return `<details${isOpen ? ' open' : ''}>${summary}${this.#listOf(entries, current)}</details>`;
    });
    return `<details class="contents-toggle"><summary>Contents</summary></details>
<nav class="contents" aria-label="Contents">
${groups.join('\n')}
</nav>`;
  }

  #listOf(entries: readonly Entry[], current: Page): string {
    const items = entries.map((entry) => {
      const href = path.posix.relative(path.posix.dirname(current.address), entry.address);
      const mark = entry.address === current.address ? ' aria-current="page"' : '';
      const nested = this.#listOf(this.#entriesUnder(entry, current), current);
      return `<li><a href="${escape(href)}"${mark}>${escape(entry.label)}</a>${nested}</li>`;
    });
    return items.length === 0 ? '' : `<ul>${items.join('')}</ul>`;
  }

  /** On the way to the current page: the pages in an entry's folder, or else its own sections. */
  #entriesUnder(entry: Entry, current: Page): Entry[] {
    if (!leadsTo(entry, current)) return [];
    const subpages = this.#pages.filter(({ address }) => address.startsWith(folderOf(entry)));
    if (subpages.length > 0) return subpages.map(({ address, title }) => ({ address, label: title }));
    return current.sections
      .filter(({ level }) => level === 2)
      .map(({ anchor, heading }) => ({ address: `${current.address}#${anchor}`, label: heading }));
  }
}

/** The link that begins each list item. */
function listedPagesOf(html: string): Entry[] {
  const links = html.matchAll(/<li><a href="([^"]*)">(.*?)<\/a>/g);
  return [...links].map(([, address = '', label = '']) => ({ address, label: plainTextOf(label) }));
}

/** The pages under `systems.html` are those in `systems/`. */
function folderOf({ address }: Entry): string {
  return address.replace(/\.html$/, '/');
}

function leadsTo(entry: Entry, { address }: Page): boolean {
  return address === entry.address || address.startsWith(folderOf(entry));
}
