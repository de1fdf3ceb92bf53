import type { Section } from '#client/manual/section.ts';
import { plainTextOf } from './html.ts';
import { KEYWORDS } from './keywords.ts';
import { FRONT_PAGE, readPages } from './markdown.ts';

/** The front page is left out, because it only names the others. So is a heading with only subheadings under it. */
export function searchableSections(docs: string): Section[] {
  return readPages(docs)
    .filter(({ address }) => address !== FRONT_PAGE)
    .flatMap(({ address, title, sections }) =>
      sections.map(({ level, anchor, heading, html }) => ({
        address: level === 1 ? address : `${address}#${anchor}`,
        page: title,
        heading: level === 1 ? '' : heading,
        keywords: KEYWORDS[address]?.[level === 1 ? '' : anchor] ?? '',
        text: plainTextOf(html),
      })),
    )
    .filter(({ heading, text }) => heading === '' || text !== '');
}
