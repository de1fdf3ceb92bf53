import { expect } from 'vitest';
import { readAddress } from '#client/src/pages/replay/playback/address.ts';
import { parseRoute } from '#client/src/ui/router.ts';
import { loadEngine } from '#server/platform/load-engine.ts';
import { readRecording } from '#shared/recording/read.ts';
import { scopeOfChapter } from '#shared/story/chapter-scope.ts';
import { RunComparer } from '#shared/what-if/compare-runs.ts';
import { parseEdits } from '#shared/what-if/edits-text.ts';
import { get, type Room } from './client.ts';
import { readStories } from './story-client.ts';

/** Follows each link of "Change the past" as the player does, and expects the figures that were stored with it. */
export async function expectSameChangedRuns(url: string, room: Room, links: object): Promise<void> {
  const { story } = await readStories(url, room, []);
  expect(Object.keys(links).length).toBeGreaterThan(0);
  for (const [link, figures] of Object.entries(links)) {
    const { pathname, searchParams } = new URL(link, url);
    const route = parseRoute(pathname);
    expect(route.name, link).toBe('replay');
    const { position, change } = readAddress(route.id, searchParams);
    const chapter = story.chapters.find(({ recording }) => recording === position.recording);
    const response = await get(`${url}/api/recordings/${position.recording}`, room.secret);
    const { recording } = readRecording(await response.text());
    await loadEngine(recording.header);
    const comparer = new RunComparer({ recording, scope: scopeOfChapter(chapter) });
    expect(comparer.compare(parseEdits(change).edits), link).toMatchObject({
      outcome: { original: { figures: figures.original }, changed: { figures: figures.changed } },
    });
  }
}
