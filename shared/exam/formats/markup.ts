import { keysOf } from '#shared/base/table.ts';

/** Finished XML or HTML. A plain string is always text, and is escaped wherever it is put. */
export type Markup = { readonly source: string };

export type Attributes = Readonly<Record<string, string | number>>;

export function element(
  name: string,
  attributes: Attributes,
  ...children: readonly (Markup | string)[]
): Markup {
  const pairs = keysOf(attributes).map((key) => ` ${key}="${escape(String(attributes[key]))}"`);
  const content = children.map((child) => (typeof child === 'string' ? escape(child) : child.source));
  return { source: `<${name}${pairs.join('')}>${content.join('')}</${name}>` };
}

/** Text for XML without entities. A section cannot contain its own end mark, so that is split across two. */
export function cdata(text: string): Markup {
  return { source: `<![CDATA[${text.replaceAll(']]>', ']]]]><![CDATA[>')}]]>` };
}

/** Puts each element on a line of its own. Use it only where white space means nothing. */
export function lines(elements: readonly Markup[]): Markup {
  return { source: `\n${elements.map(({ source }) => `${source}\n`).join('')}` };
}

export function xmlDocument(root: Markup): string {
  return `<?xml version="1.0" encoding="UTF-8"?>\n${root.source}\n`;
}

function escape(text: string): string {
  return text
    .replaceAll('&', '&amp;')
    .replaceAll('<', '&lt;')
    .replaceAll('>', '&gt;')
    .replaceAll('"', '&quot;');
}
