import { SAMPLE_CLASS } from '#shared/classroom/recording-id.ts';
import { SAMPLE_FILES } from '#shared/site/sample-files.ts';
import type { Story } from '#shared/story/model.ts';
import type { BotClass } from './bot-class.ts';

/** What the API says about a class that has ended, by the path of its static file. */
export async function sampleFiles(room: BotClass): Promise<Map<string, string>> {
  const story = await finishedStory(room);
  const files = new Map<string, string>([[SAMPLE_FILES.story, JSON.stringify(story)]]);
  const lessons: Record<string, unknown> = {};
  for (const { kind, recording } of story.chapters) {
    const url = `/api/recordings/${recording}`;
    files.set(SAMPLE_FILES.recording(recording), await room.fetch(url));
    if (kind === 'lesson') lessons[recording] = JSON.parse(await room.fetch(`${url}/lesson`));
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
