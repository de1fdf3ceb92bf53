/** The sample class's files, below the pages. They hold what the API returns for any other class. `npm run sample` writes them. */
export const SAMPLE_FOLDER = '/sample';

/** The file that answers a route of the sample class or of one of its recordings, whatever its query. */
export function sampleFileOf(route: string): string {
  const [path = ''] = route.split('?');
  const [collection, id, part] = path.slice('/api/'.length).split('/');
  if (collection === 'classes') return `${SAMPLE_FOLDER}/${part ?? 'class'}.json`;
  return part === undefined ? `${SAMPLE_FOLDER}/${id}.jsonl` : `${SAMPLE_FOLDER}/${id}.${part}.json`;
}
