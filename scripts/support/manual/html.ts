const ENTITIES: Readonly<Record<string, string>> = { amp: '&', lt: '<', gt: '>', quot: '"' };

export function escape(text: string): string {
  return text.replace(/[&<>"]/g, (character) => `&#${character.charCodeAt(0)};`);
}

/** The text of HTML that Marked wrote: a line for each paragraph, list item, table row or line of a listing. */
export function plainTextOf(html: string): string {
  return html
    .replace(/<thead>.*?<\/thead>/gs, '')
    .replace(/<\/td>\n(?=<td)/g, ' · ')
    .replace(/<[^>]*>/g, '')
    .replace(/&(?:#(\d+)|(\w+));/g, (entity, code?: string, name?: string) =>
      code === undefined ? (ENTITIES[name ?? ''] ?? entity) : String.fromCodePoint(Number(code)),
    )
    .replace(/\s*\n\s*/g, '\n')
    .trim();
}
