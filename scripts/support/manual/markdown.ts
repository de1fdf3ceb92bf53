import { readdirSync, readFileSync } from 'node:fs';
import path from 'node:path';
import { Marked, type Tokens } from 'marked';
import { gfmHeadingId } from 'marked-gfm-heading-id';
import { escape, plainTextOf } from './html.ts';

/** A Markdown file as HTML. Its `address` is from the manual's top folder. */
export type Page = {
  readonly address: string;
  readonly title: string;
  readonly body: string;
  readonly sections: readonly PageSection[];
};

/** A heading, and the HTML up to the next one of any level. */
export type PageSection = {
  readonly level: number;
  readonly anchor: string;
  readonly heading: string;
  readonly html: string;
};

export const FRONT_PAGE = 'index.html';

/** The paths of all files in `docs`, with forward slashes. */
export function filesIn(docs: string): string[] {
  return readdirSync(docs, { recursive: true, withFileTypes: true })
    .filter((entry) => entry.isFile())
    .map((entry) => path.relative(docs, path.join(entry.parentPath, entry.name)).split(path.sep).join('/'))
    .sort();
}

export function readPages(docs: string): Page[] {
  return filesIn(docs)
    .filter((file) => file.endsWith('.md'))
    .map((file) => {
      const address = htmlNameOf(file);
      const body = render(address, readFileSync(path.join(docs, file), 'utf8'));
      const sections = sectionsOf(body);
      return { address, title: sections[0]?.heading ?? file, body, sections };
    });
}

function htmlNameOf(link: string): string {
  return link.replace(/\bREADME\.md(?=#|$)/, 'index.md').replace(/\.md(?=#|$)/, '.html');
}

function render(address: string, markdown: string): string {
  const folder = path.posix.dirname(address);
  const marked = new Marked(gfmHeadingId(), {
    renderer: {
      // A comment is for whoever edits the page.
      html: ({ text }): string => (text.startsWith('<!--') ? '' : escape(text)),
      link({ href, tokens }: Tokens.Link): string {
        const text = this.parser.parseInline(tokens);
        if (/^[a-z]+:/.test(href)) return `<a href="${escape(href)}">${text}</a>`;
        // The manual lies in a folder at the top of the product's site.
        if (href.startsWith('/'))
          return `<a href="${'../'.repeat(address.split('/').length)}${escape(href.slice(1))}">${text}</a>`;
        // Source files are not part of the product.
        const isOutside = path.posix.join(folder, href).startsWith('../');
        return isOutside ? text : `<a href="${escape(htmlNameOf(href))}">${text}</a>`;
      },
    },
  });
  // A wide table or listing scrolls, so a keyboard must be able to reach it.
  return marked
    .parse(markdown, { async: false })
    .replace(/<(pre|table)>/g, '<$1 tabindex="0">')
    .replace(/<code\b/g, '<code translate="no"');
}

function sectionsOf(body: string): PageSection[] {
  const sections = body.matchAll(/<h(\d) id="([^"]*)">(.*?)<\/h\1>(.*?)(?=<h\d id=|$)/gs);
  return [...sections].map(([, level, anchor = '', heading = '', html = '']) => ({
    level: Number(level),
    anchor,
    heading: plainTextOf(heading),
    html,
  }));
}
