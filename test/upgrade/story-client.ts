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
