import { SAMPLE_CLASS } from '#shared/classroom/recording-id.ts';
import { SAMPLE_FILES } from '#shared/site/sample-files.ts';
import type { Story } from '#shared/story/model.ts';
import type { ListedRecording } from '#shared/wire/class-list.ts';
import type { BotClass } from './bot-class.ts';

/** What the API says about a class that has ended, by the path of its static file. */
export async function sampleFiles(room: BotClass): Promise<Map<string, string>> {
  const story = await finishedStory(room);
  const classUrl = `/api/classes/${SAMPLE_CLASS}`;
  const listed = JSON.parse(await room.fetch(`${classUrl}/recordings`)) as { recordings: ListedRecording[] };
  // A lesson's other clusters repeat the one that the story shows.
  const recordings = listed.recordings.filter(({ id }) =>
    story.chapters.some(({ recording }) => recording === id),
  );
  const files = new Map<string, string>([
    [SAMPLE_FILES.summary, await room.fetch(classUrl)],
    [SAMPLE_FILES.cover, await room.fetch(`${classUrl}/cover`)],
    [SAMPLE_FILES.recordings, JSON.stringify({ recordings, next: null })],
    [SAMPLE_FILES.story, JSON.stringify(story)],
  ]);
  const lessons: Record<string, unknown> = {};
  for (const { id, lesson } of recordings) {
    const url = `/api/recordings/${id}`;
    files.set(SAMPLE_FILES.recording(id), await room.fetch(url));
    if (lesson !== null) lessons[id] = JSON.parse(await room.fetch(`${url}/lesson`));
  }
  return files.set(SAMPLE_FILES.lessons, JSON.stringify(lessons));
}

async function finishedStory(room: BotClass): Promise<Story> {
  for (;;) {
    await room.clock.pass(2000);
    const story = JSON.parse(await room.fetch(`/api/classes/${SAMPLE_CLASS}/story`)) as Story;
    if (story.chapters.every(({ state }) => state !== 'preparing')) return story;
  }
}
