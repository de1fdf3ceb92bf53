import path from 'node:path';
import { escape, plainTextOf } from './html.ts';
import { FRONT_PAGE, type Page, type PageSection } from './markdown.ts';

type Entry = { readonly address: string; readonly label: string };
/** One list of the front page. It has a label if it stands under a subheading. */
type List = { readonly label: string | null; readonly entries: readonly Entry[] };
type Group = { readonly heading: string; readonly lists: List[] };

/** The contents beside every page. They repeat the lists of the front page, and need no script. */
export class Sidebar {
  readonly #pages: readonly Page[];
  readonly #groups: readonly Group[];

  constructor(pages: readonly Page[]) {
    this.#pages = pages.toSorted((a, b) => a.title.localeCompare(b.title, 'en'));
    this.#groups = groupsOf(pages.find(({ address }) => address === FRONT_PAGE)?.sections ?? []);
  }

  /** The list follows its `<details>` instead of lying inside, so that a wide window can show it while that is closed. */
  htmlFor(current: Page): string {
    // A page that no group lists, such as the front page, shows the first group, which is where a teacher begins.
    const openGroup = this.#groups.find((group) => containsPage(group, current)) ?? this.#groups[0];
    const groups = this.#groups.map((group) => {
      const summary = `<summary>${escape(group.heading)}</summary>`;
      const lists = group.lists.map(({ label, entries }) => {
        const caption = label === null ? '' : `<p>${escape(label)}</p>`;
        return caption + this.#listOf(entries, current);
      });
      return `<details${group === openGroup ? ' open' : ''}>${summary}${lists.join('')}</details>`;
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

/** Each second-level heading begins a group, and a subheading adds a labelled list to it. */
function groupsOf(sections: readonly PageSection[]): Group[] {
  const groups: Group[] = [];
  for (const { level, heading, html } of sections) {
    if (level === 2) groups.push({ heading, lists: [] });
    const entries = listedPagesOf(html);
    if (entries.length > 0) groups.at(-1)?.lists.push({ label: level > 2 ? heading : null, entries });
  }
  return groups;
}

function containsPage({ lists }: Group, page: Page): boolean {
  return lists.some(({ entries }) => entries.some((entry) => leadsTo(entry, page)));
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
