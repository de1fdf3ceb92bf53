import { SAMPLE_CLASS } from '#shared/classroom/recording-id.ts';
import { isActChapter } from '#shared/story/chapter-scope.ts';
import type { Story } from '#shared/story/model.ts';
import type { ListedRecording } from '#shared/wire/class-list.ts';
import type { BotClass } from './bot-class.ts';

/** What the API says about a class that has ended, by route. */
export async function sampleAnswers(room: BotClass): Promise<Map<string, string>> {
  const story = await finishedStory(room);
  const classUrl = `/api/classes/${SAMPLE_CLASS}`;
  const listed = JSON.parse(await room.fetch(`${classUrl}/recordings`)) as { recordings: ListedRecording[] };
  // A lesson's other clusters repeat the one that the story shows.
  const recordings = listed.recordings.filter(({ id }) =>
    story.chapters.filter(isActChapter).some(({ recording }) => recording === id),
  );
  const answers = new Map([
    [`${classUrl}/recordings`, JSON.stringify({ recordings, next: null })],
    [`${classUrl}/story`, JSON.stringify(story)],
  ]);
  const recordingUrls = recordings.flatMap(({ id }) => [
    `/api/recordings/${id}`,
    `/api/recordings/${id}/lesson`,
  ]);
  for (const url of [classUrl, `${classUrl}/cover`, ...recordingUrls])
    answers.set(url, await room.fetch(url));
  return answers;
}

async function finishedStory(room: BotClass): Promise<Story> {
  for (;;) {
    await room.clock.pass(2000);
    const story = JSON.parse(await room.fetch(`/api/classes/${SAMPLE_CLASS}/story`)) as Story;
    if (story.chapters.filter(isActChapter).every(({ state }) => state !== 'preparing')) return story;
  }
}
