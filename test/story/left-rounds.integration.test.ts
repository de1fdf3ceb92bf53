import { expect, test } from 'vitest';
import { sectionsOf } from '#client/src/features/story/sections.ts';
import { journeyLoaderOf } from '#client/src/features/story/own-journeys.ts';
import { outcomeOf } from '#client/src/pages/class/overview/chapter-text.ts';
import { reviewRun } from '#shared/story/review-run.ts';
import { storyOfRun } from '#shared/story/run-chapters.ts';
import { PaintingClass } from '../canvas/painting-class.ts';
import { ShoppingClass } from '../shop/shopping-class.ts';
import { CUT } from '../support/guided-run.ts';
import type { VirtualClass } from '../teaching/virtual-class.ts';
import { ServedClass, textOf } from './served-class.ts';

const STOPPED = 'This round stopped during the cut.';

function expectNoResult(section): void {
  expect(section.steps.map(({ heading }) => heading)).toContain(STOPPED);
  expect(section.steps.map(({ entrance }) => entrance)).not.toContain('heal');
  expect(section.steps.map(textOf).join(' ')).not.toMatch(/After the heal|gave up|promised twice/);
  expect([section.outcome, outcomeOf(section)]).toMatchObject([[{ text: STOPPED }], [{ text: STOPPED }]]);
}

async function paintedInCut(): Promise<PaintingClass> {
  const painting = await PaintingClass.inPartition('etcd');
  await painting.paintOnBothSides(1, 2);
  await painting.room.pass(8000);
  return painting;
}

const WAYS_TO_LEAVE = {
  'a lesson': ({ room }: PaintingClass) => room.give('04-one-copy'),
  'another round': ({ room }: PaintingClass) => room.cue({ kind: 'ready-setup', setup: 'split-brain' }),
  'the end of the class': (painting: PaintingClass) => painting.command({ kind: 'end' }),
};

test.each(Object.entries(WAYS_TO_LEAVE))(
  'a picture that is left in its cut for %s says so',
  async (_, leave) => {
    const painting = await paintedInCut();
    const [painter] = painting.on('A');
    await leave(painting);
    await painting.room.pass(1000);
    const served = await ServedClass.of(painting.room);
    expectNoResult((await served.read()).sections[0]);
    const { story, own, sections } = await served.read(painter.token);
    expectNoResult(sections[0]);
    expect(sections[0].steps[0].figure).toMatchObject({ kind: 'cut' });
    expect(own.questions.map(({ isRight }) => isRight)).toEqual([null]);
    expect(journeyLoaderOf({ story, own, linkKey: 'key' }, story.chapters[0])).toBeNull();
  },
);

test('so does its downloaded recording, until the network is healed', async () => {
  const painting = await paintedInCut();
  const { header } = painting.simulation;
  const firstSection = () => {
    const review = reviewRun({ text: painting.room.medium.recordings.get(header.id), captions: null });
    return sectionsOf({ story: storyOfRun(header, review), own: null })[0];
  };
  expectNoResult(firstSection());
  await painting.healAndReveal();
  await painting.room.pass(2000);
  expect(firstSection().steps.map(({ entrance }) => entrance)).toEqual(['cut', 'heal']);
});

test('a what-if that is left in its cut says so, and the round that raised it keeps its result', async () => {
  const painting = await paintedInCut();
  const { room } = painting;
  await painting.healAndReveal();
  await room.pass(1000);
  expect(await room.cue({ kind: 'try-what-if', id: 'equal-sides', act: 1 })).toMatchObject({ ok: true });
  await room.pass(6000);
  await painting.command(CUT);
  await painting.paintOnBothSides(3);
  expect(await room.cue({ kind: 'end-what-if', act: 2 })).toMatchObject({ ok: true });
  await room.pass(1000);
  const [round, whatIf] = (await (await ServedClass.of(room)).read()).sections;
  expect(round.steps.map(({ entrance }) => entrance)).toContain('heal');
  expectNoResult(whatIf);
});

test('a shop says so once the class has left it, and not while it is being played', async () => {
  const shop = await ShoppingClass.small({ price: 'ap', review: 'ap', stock: 'cp', card: 'cp' });
  const sectionsIn = async (room: VirtualClass) =>
    (await (await ServedClass.of(room)).read(room.students[0].token)).sections;
  await shop.command(CUT);
  await shop.errand(shop.on('B')[0], { feature: 'review', stars: 5 });
  expect(await sectionsIn(shop.room)).toEqual([]);
  await shop.room.give('04-one-copy');
  const [section] = await sectionsIn(shop.room);
  expect(section.title).toMatch(/shop/i);
  expectNoResult(section);
});
