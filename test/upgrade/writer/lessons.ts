import { get } from '../client.ts';
import type { Release } from './release.ts';

/** Downloads every built-in lesson as a file. */
export async function writeLessons(release: Release): Promise<void> {
  const { url, stop } = await release.startServer();
  for (const { id } of (await (await get(`${url}/api/lessons`)).json()).lessons) {
    release.save(`lessons/${id}.json`, await (await get(`${url}/api/lessons/${id}`)).text());
  }
  await stop('SIGTERM');
}
