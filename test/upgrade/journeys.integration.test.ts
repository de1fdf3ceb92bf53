import path from 'node:path';
import { expect, test } from 'vitest';
import { stepTextsOf } from '#client/src/features/slow-motion/step-text.ts';
import { journeyLoaderOf } from '#client/src/features/story/own-journeys.ts';
import { request } from '../support/api.ts';
import { startApp, temporaryFolder } from '../support/app.ts';
import { unpackFixtures } from '../support/fixture-files.ts';
import { clockSetTo } from '../support/set-date.ts';
import { fixturesOf, readJson, releasesSince } from './fixtures.ts';
import { readStories } from './story-client.ts';

/** Each fixture, and the kinds of chapter in which its students have results. */
const CLASSES = [
  ['0.2.0', 'several-acts', ['free-play']],
  ['0.3.2', 'second-lesson', []],
  ['0.4.0', 'mid-merge', []],
  ['0.5.0', 'canvas-ended', ['round']],
  ['0.6.0', 'story', ['round']],
  ...releasesSince('0.7.0').map((version) => [version, 'after-rounds', ['round', 'reads', 'shop']] as const),
  ['0.7.0', 'free-play', ['free-play']],
  ['0.8.0', 'regions', ['round']],
] as const;

test.each(CLASSES)(
  'a class of version %s (%s) has a slow motion wherever its story offers one, and refuses the rest',
  async (version, name, kinds) => {
    const fixture = path.join(fixturesOf(version), 'folder', name);
    const saved = readJson(fixture, 'class.json');
    const folder = await temporaryFolder();
    unpackFixtures(path.join(fixture, 'data'), folder);
    const { url } = await startApp({ folder, clock: clockSetTo(Date.parse(saved.id.slice(0, 10))) });
    const tokens = saved.students.slice(0, 3).map(({ token }) => token);
    const { story, ownStories } = await readStories(url, saved, tokens);

    const shown = new Set();
    for (const [index, own] of ownStories.entries()) {
      const seat = { code: saved.code, token: tokens[index] };
      for (const chapter of story.chapters) {
        const route = `GET /api/classrooms/${seat.code}/own-journey?chapter=${chapter.id}`;
        const { status, body } = await request(url, route, seat.token);
        if (journeyLoaderOf({ story, own, seat }, chapter) === null) {
          expect(['not-revealed', 'unknown-chapter', 'unknown-request']).toContain(body.error?.code);
          continue;
        }
        expect(status, `${chapter.id}: ${body.error?.code}`).toBe(200);
        expect(body.journey.requests.own.node).toBe(
          own.parts.find((part) => part.chapter === chapter.id).node,
        );
        expect(stepTextsOf(body.journey).length).toBeGreaterThanOrEqual(3);
        shown.add(chapter.board ?? chapter.kind);
      }
    }
    expect([...shown].sort()).toEqual([...kinds].sort());
  },
  120_000,
);
