import { PersonName } from './person-name.ts';
import { plainId } from './student-id.ts';

export type Searchable = { readonly name: string; readonly studentId?: string | undefined };

/** Tests whether a search finds somebody, by any part of their name or ID in any spelling. An empty one finds everybody. */
export function nameSearch(query: string): (candidate: Searchable) => boolean {
  const [text, id, words] = [query.trim(), plainId(query), new PersonName(query)];
  return ({ name, studentId = '' }) =>
    name.includes(text) ||
    (id !== '' && plainId(studentId).includes(id)) ||
    new PersonName(name).includes(words);
}
