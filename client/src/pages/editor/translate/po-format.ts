import { t } from './messages.ts';

/* gettext's PO format. The package `gettext-parser` needs Node.js, so a page cannot use it. */

export type PoEntry = {
  readonly context: string;
  readonly id: string;
  readonly text: string;
  readonly isFuzzy: boolean;
};

/** `previousId`: what a fuzzy entry's text was the translation of. */
export type CommentedEntry = Omit<PoEntry, 'isFuzzy'> & {
  readonly comments: readonly string[];
  readonly previousId: string | undefined;
};

/** The message says why a file cannot be imported, and what to do. */
export class PoError extends Error {
  override readonly name = 'PoError';
}

/** One keyword with its text, which may span lines. `isFuzzy`: the comments before it have that flag. */
type Field = { readonly keyword: string; readonly line: number; readonly isFuzzy: boolean; text: string };

const KEYWORD = /^(?:msgctxt|msgid_plural|msgid|msgstr(?:\[\d+\])?)(?=[\s"]|$)/;
const ESCAPES: Readonly<Record<string, string>> = {
  n: '\n',
  r: '\r',
  t: '\t',
  '"': '"',
  "'": "'",
  '\\': '\\',
};

export function formatPo(language: string, entries: readonly CommentedEntry[]): string {
  const headers = [
    `Language: ${language.replaceAll('-', '_')}`,
    'MIME-Version: 1.0',
    'Content-Type: text/plain; charset=UTF-8',
    'Content-Transfer-Encoding: 8bit',
  ];
  const header = ['msgid ""', 'msgstr ""', ...headers.map((line) => quote(`${line}\n`))];
  const blocks = entries.map(({ context, id, text, comments, previousId }) => [
    ...comments.map((comment) => `#. ${comment.replace(/\s+/g, ' ')}`),
    ...(previousId === undefined ? [] : ['#, fuzzy', `#| msgid ${quote(previousId)}`]),
    `msgctxt ${quote(context)}`,
    `msgid ${quote(id)}`,
    `msgstr ${quote(text)}`,
  ]);
  return [header, ...blocks].map((lines) => `${lines.join('\n')}\n`).join('\n');
}

/** The header is the entry with an empty ID. Of plural forms, the first is read. Throws PoError. */
export function parsePo(source: string): PoEntry[] {
  const fields = fieldsOf(source).filter(({ keyword }) => !/^msgid_plural$|\[[1-9]/.test(keyword));
  const entries: PoEntry[] = [];
  let position = 0;
  const take = (keyword: string): string | undefined =>
    fields[position]?.keyword.startsWith(keyword) === true ? fields[position++]?.text : undefined;
  for (let first = fields[0]; first !== undefined; first = fields[position]) {
    const [context = '', id, text] = [take('msgctxt'), take('msgid'), take('msgstr')];
    if (id === undefined || text === undefined) throw new PoError(t('po.incomplete', { line: first.line }));
    entries.push({ context, id, text, isFuzzy: first.isFuzzy });
  }
  return entries;
}

function fieldsOf(source: string): Field[] {
  const fields: Field[] = [];
  let isFuzzy = false;
  for (const [index, untrimmed] of source.split(/\r\n?|\n/).entries()) {
    const [content, line] = [untrimmed.trim(), index + 1];
    const keyword = KEYWORD.exec(content)?.[0];
    const last = fields.at(-1);
    if (keyword !== undefined) {
      fields.push({ keyword, line, isFuzzy, text: unquote(content.slice(keyword.length).trim(), line) });
      isFuzzy = false;
    } else if (content.startsWith('"') && last !== undefined) last.text += unquote(content, line);
    else if (content.startsWith('#,')) isFuzzy ||= /\bfuzzy\b/.test(content);
    // An obsolete entry is commented out, and takes its flags with it.
    else if (content.startsWith('#~')) isFuzzy = false;
    else if (content !== '' && !content.startsWith('#')) throw new PoError(t('po.syntax', { line }));
  }
  return fields;
}

function quote(text: string): string {
  return `"${text.replace(/["\\]/g, '\\$&').replaceAll('\n', '\\n').replaceAll('\r', '\\r').replaceAll('\t', '\\t')}"`;
}

function unquote(quoted: string, line: number): string {
  const inner = /^"((?:[^"\\]|\\.)*)"$/s.exec(quoted)?.[1];
  if (inner === undefined) throw new PoError(t('po.quotes', { line }));
  return inner.replace(/\\(.)/gs, (escape, letter: string) => {
    const character = ESCAPES[letter];
    if (character === undefined) throw new PoError(t('po.escape', { line, escape }));
    return character;
  });
}
