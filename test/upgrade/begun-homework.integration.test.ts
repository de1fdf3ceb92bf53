import { expect, test } from 'vitest';
import { SoloTab } from '../solo/solo-tab.ts';
import { fixturesOf, readJson } from './fixtures.ts';

// The first has since got another slide and another question, and the second is no longer listed.
test.each(['37-nobody-has-both', '06-two-shoppers'])(
  'homework on %s that was begun in 0.6.0 finishes with the lesson it began',
  async (id) => {
    const released = readJson(fixturesOf('0.6.0'), 'lessons', `${id}.json`);
    const before = await SoloTab.open({ lesson: released });
    await before.play(released.expected, () => before.slide.index === 1);
    await before.clock.pass(2000);

    const after = await SoloTab.open({ lesson: id }, before.chunks);
    expect([after.slide.index, after.slide.count]).toEqual([1, before.slide.count]);
    await after.play(released.expected);
    const marked = (await after.questions()).find(({ text }) => text === released.words.question);
    expect(marked.isRight).toBe(true);
    expect(after.errors).toEqual([]);
  },
);
