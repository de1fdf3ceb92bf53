import { displayName } from '#shared/text/catalogue.ts';
import { t } from './node-notes/messages.ts';

/** One of the `facts` in a node's view. */
export type NodeNote = readonly [label: string, text: string];

/** A system's English note in the page's language. Null if its label has no translation. */
export function translateNote([label, text]: NodeNote): NodeNote | null {
  const [, store = '', ownLabel = ''] = /^(\S+: )?(.*)$/.exec(label) ?? [];
  const translated = translateLabel(ownLabel);
  return translated === null ? null : [store + translated, translateText(text)];
}

function translateLabel(label: string): string | null {
  const count = /^not confirmed by up to (\d+) nodes$/.exec(label)?.[1];
  if (count !== undefined) return t('manyUnconfirmed', { count });
  const [, phrase = '', node] = /^(.+) (\S+)$/.exec(label) ?? [];
  return t.lookUp(`label.${label}`) ?? t.lookUp(`node.${phrase}`, { node });
}

/** Most texts are a number, or a list of nodes or keys. */
function translateText(text: string): string {
  const node = /^(\S+), which does not answer$/.exec(text)?.[1];
  if (node !== undefined) return t('silent', { node });
  return text === 'none' ? t('none') : text.split(', ').map(displayName).join(', ');
}
