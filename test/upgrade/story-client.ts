import { setTimeout as sleep } from 'node:timers/promises';
import { get, type Room } from './client.ts';

/* A class's story through the HTTP routes of version 0.6.0. Like `client.ts`, it imports no product code. */

const ATTEMPTS = 240;

/** Scenes are derived from the recording on each read, so a later version may draw them differently. */
const withoutScenes = (key: string, value: unknown) => (key === 'scene' ? undefined : value);

async function readWhenPrepared(url: string, bearer: string, isPrepared: (body) => boolean) {
  for (let attempt = 0; attempt < ATTEMPTS; attempt++) {
    const body = JSON.parse(await (await get(url, bearer)).text(), withoutScenes);
    if (isPrepared(body)) return body;
    await sleep(500);
  }
  throw new Error(`${url} is still being prepared`);
}

/** The class's story, and the own part of each student whose seat token is given. */
export async function readStories(url: string, { id, code, secret }: Room, tokens: string[]) {
  const story = await readWhenPrepared(`${url}/api/classes/${id}/story`, secret, ({ chapters }) =>
    chapters.every(({ state }) => state !== 'preparing'),
  );
  const ownStories = [];
  for (const token of tokens) {
    const route = `${url}/api/classrooms/${code}/own-story`;
    ownStories.push(await readWhenPrepared(route, token, ({ isPreparing }) => !isPreparing));
  }
  return { story, ownStories };
}

/**
 * By chapter, the requests that a link to a student's story offers in slow motion, and the one that it follows. The
 * steps are derived on each read, so a later version may tell them differently. Since 0.9.0.
 */
export async function readJourneys(url: string, { id, story, storyKey }) {
  const journeys = {};
  for (const chapter of story.chapters.filter(({ kind }) => kind !== 'lesson')) {
    const response = await get(`${url}/api/classes/${id}/linked-journey?chapter=${chapter.id}`, storyKey);
    const { journey, requests } = await response.json();
    journeys[chapter.id] = { followed: journey.requests.own, requests };
  }
  return journeys;
}
