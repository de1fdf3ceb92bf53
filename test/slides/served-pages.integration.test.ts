import { expect, test } from 'vitest';
import { PageMemory } from '#server/classrooms/teaching/pdf/page-memory.ts';
import { openClass, startApp, type OpenedClass } from '../support/app.ts';
import { connectInstructor, connectScreen, join, newRef } from '../support/browser-line.ts';
import { HASH, imageOf, sendPage, slides, storePlan } from './slide-requests.ts';

const PAGES = [1, 2, 3, 4, 5, 6, 7, 8, 9];
const question = (id: string, keepsPicture?: true) => ({
  id,
  kind: 'question',
  question: { text: 'Which?', choices: [{ text: 'This' }, { text: 'That' }], keepsPicture },
});
// Page 4 is in no row, as a page with solutions might be.
const ITEMS = [
  slides('a', 1, 3),
  question('with', true),
  question('without'),
  slides('b', 5, 6),
  slides('c', 7, 9),
];

async function lecture() {
  const { url, stop, folder } = await startApp();
  const room = await openClass(url);
  await storePlan(url, room, ITEMS);
  const teacher = await connectInstructor(url, room.code, room.secret);
  const cue = async (sent: object) =>
    expect(await teacher.raw('cue', { ref: newRef(), cue: sent })).toEqual({ ok: true });
  const turn = async (item: string, page: number) => (await teacher.request('turn-page', { item, page })).ok;
  const wanted = () => teacher.all('teaching-plan').at(-1).wantedPages ?? [];
  const supply = async () => {
    for (const { number, isReady } of wanted())
      if (!isReady) expect((await sendPage(url, room, number)).status).toBe(200);
  };
  /** Asks for every screen of the sequence in turn, and for the step after each entry's last. */
  const pagesBehind = async () => {
    const found: number[] = [];
    for (const { id, pdf } of teacher.all('sequence').at(-1).entries)
      for (let step = 0; ; step++) {
        if (!(await teacher.request('show-earlier', { position: { entry: id, step } })).ok) break;
        await supply();
        found.push(...(await publicPages(url, room)));
        expect(step, 'an entry ends').toBeLessThan(PAGES.length);
        if (pdf === undefined) break;
      }
    await teacher.request('show-earlier', { position: null });
    return found;
  };
  return { url, stop, folder, room, teacher, cue, turn, wanted, supply, pagesBehind };
}

/** The pages whose image or text somebody with only the class code gets. */
async function publicPages(url: string, { code }: OpenedClass): Promise<number[]> {
  const found: number[] = [];
  for (const page of PAGES) {
    const get = (part: string) =>
      fetch(`${url}/api/classrooms/${code}/slide-${part}?pdf=${HASH}&page=${page}`);
    const [image, text] = [await get('image'), await get('text')];
    expect(text.status).toBe(image.status);
    if (!image.ok) {
      expect([image.status, await image.text(), await text.text()]).toEqual([
        404,
        expect.not.stringContaining('secret'),
        expect.not.stringContaining('secret'),
      ]);
      continue;
    }
    expect([image.headers.get('content-type'), image.headers.get('x-content-type-options')]).toEqual([
      'image/png',
      'nosniff',
    ]);
    expect([Buffer.from(await image.arrayBuffer()), await text.json()]).toEqual([
      imageOf(page),
      { text: `secret ${page}` },
    ]);
    found.push(page);
  }
  return found;
}

test(
  'with only the class code, the page on the wall is the only one to be had',
  { timeout: 60_000 },
  async () => {
    const { url, room, teacher, cue, turn, wanted, supply, pagesBehind } = await lecture();
    const watchers = [await connectScreen(url, room.code), (await join(url, room.code)).line];
    const expectOnly = async (...pages: number[]) => {
      await supply();
      expect(await publicPages(url, room)).toEqual(pages);
    };
    await teacher.next('teaching-plan');
    await expectOnly();
    await cue({ kind: 'plan-item', item: 'a' });
    await expectOnly(1);
    await expect.poll(() => wanted().map(({ number, isReady }) => isReady && number)).toEqual([1, 2, 3, 5]);
    expect([await turn('a', 4), await turn('b', 5), await turn('a', 3)]).toEqual([false, false, true]);
    await expectOnly(3);
    await cue({ kind: 'ask', question: ITEMS[1].question, interrupts: true, item: 'with' });
    await expectOnly(3);
    await cue({ kind: 'ask', question: ITEMS[2].question, interrupts: true, item: 'without' });
    await expectOnly();
    await cue({ kind: 'plan-item', item: 'b' });
    await expectOnly(5);
    await cue({ kind: 'plan-item', item: 'c' });
    expect(await turn('c', 6), 'a turn never leads back').toBe(false);
    await cue({ kind: 'plan-item', item: 'b' });
    await expectOnly(6);
    await cue({ kind: 'plan-item', item: 'c' });
    expect(await pagesBehind(), 'page 2 was skipped, and page 4 left out').toEqual([1, 3, 5, 7, 6, 8]);
    await cue({ kind: 'plan-item', item: null });
    await expectOnly();
    expect(JSON.stringify(watchers.map(({ heard }) => heard))).not.toMatch(/secret \d|lecture\.pdf/);
  },
);

test('only the teacher sends pages, as images, within a size and a rate', { timeout: 60_000 }, async () => {
  const { url, room, cue } = await lecture();
  await cue({ kind: 'plan-item', item: 'a' });
  const { token } = await join(url, room.code);
  const statusOf = async (image: Buffer, secret = room.secret) =>
    (await sendPage(url, { ...room, secret }, 1, image)).status;
  const ofSize = (bytes: number) => Buffer.concat([imageOf(1)], bytes);
  expect([await statusOf(imageOf(1), token), await statusOf(imageOf(1), '')]).toEqual([403, 403]);
  for (const text of ['<svg xmlns="http://www.w3.org/2000/svg"/>', '<!doctype html>', 'RIFF0000WAVE', ''])
    expect(await statusOf(Buffer.from(text)), text).toBe(415);
  expect([await statusOf(ofSize(700 * 1024 + 1)), await statusOf(ofSize(2_000_000))]).toEqual([413, 413]);
  expect(await publicPages(url, room)).toEqual([]);
  for (const image of [Buffer.from('RIFF0000WEBP'), Buffer.from([0xff, 0xd8, 0xff]), ofSize(700 * 1024)])
    expect(await statusOf(image)).toBe(200);
  const burst = await Promise.all(Array.from({ length: 200 }, () => statusOf(imageOf(1))));
  expect(new Set(burst)).toEqual(new Set([200, 429]));
});

test(
  'a class keeps only its page number, and a restarted server asks for that page first',
  { timeout: 60_000 },
  async () => {
    const { url, stop, folder, room, cue, turn, supply } = await lecture();
    await cue({ kind: 'plan-item', item: 'a' });
    await turn('a', 2);
    await supply();
    await cue({ kind: 'saved-notice', shown: true });
    expect(await publicPages(url, room)).toEqual([2]);
    await stop();

    const restarted = await startApp({ folder });
    const teacher = await connectInstructor(restarted.url, room.code, room.secret);
    const { rows, wantedPages } = await teacher.next('teaching-plan');
    expect(rows[0]).toMatchObject({ state: 'running', page: 2 });
    expect(wantedPages.map(({ number, isReady }) => !isReady && number)).toEqual([2, 3, 5, 1]);
    expect(await publicPages(restarted.url, room)).toEqual([]);
  },
);

test(
  'running slides take another file and last page, and stay the same row',
  { timeout: 60_000 },
  async () => {
    const { url, room, teacher, cue, turn } = await lecture();
    await cue({ kind: 'plan-item', item: 'a' });
    await turn('a', 3);
    const shortened = slides('a', 1, 2, 'b'.repeat(32));
    await storePlan(url, room, [shortened]);
    await expect
      .poll(() => teacher.all('teaching-plan').at(-1).rows)
      .toMatchObject([{ item: shortened, state: 'running', page: 2 }]);
  },
);

test('a full memory refuses a page in advance, and makes room for one that a class is waiting for', () => {
  const memory = new PageMemory(300);
  const page = { image: new Uint8Array(100), type: 'image/png', text: '' };
  const kept = () => ['a', 'b', 'c', 'd'].filter((key) => memory.get(key) !== undefined);
  expect(['a', 'a', 'b', 'c', 'd'].map((key) => memory.set(key, page, () => false))).toEqual([
    true,
    true,
    true,
    true,
    false,
  ]);
  expect(kept()).toEqual(['a', 'b', 'c']);
  expect([memory.set('d', page, () => true), kept()]).toEqual([true, ['b', 'c', 'd']]);
  memory.delete('c');
  expect([memory.set('a', page, () => false), kept()]).toEqual([true, ['a', 'b', 'd']]);
});

test('a page that is on a wall leaves a full memory last, even if it was sent in advance', () => {
  const memory = new PageMemory(300);
  const page = { image: new Uint8Array(100), type: 'image/png', text: '' };
  const onWalls = new Set<string>();
  const set = (key: string) => memory.set(key, page, () => onWalls.has(key));
  const kept = () => [...'abcdef'].filter((key) => memory.get(key) !== undefined).join('');
  for (const key of 'abc') set(key);
  for (const key of 'adef') onWalls.add(key);
  expect([...'def'].map((key) => set(key) && kept())).toEqual(['acd', 'ade', 'def']);
});

test('slides that have ended free their memory without another upload', { timeout: 60_000 }, async () => {
  const { cue, turn, wanted, supply } = await lecture();
  const ready = () => wanted().flatMap(({ number, isReady }) => (isReady ? number : []));
  await cue({ kind: 'plan-item', item: 'a' });
  for (const page of [2, 3]) await turn('a', page);
  await supply();
  await expect.poll(ready).toEqual([3, 5, 2]);
  await cue({ kind: 'plan-item', item: 'b' });
  // The class returns to the first slides, whose pages must be sent again.
  await cue({ kind: 'plan-item', item: 'a' });
  expect(wanted().map(({ number }) => number)).toContain(2);
  expect(ready()).not.toContain(2);
});

test('a picture of another half than the plan’s is never given out', async () => {
  const { url, room, cue, wanted } = await lecture();
  const row = slides('a', 1, 3);
  const chooseHalf = (half: string) => storePlan(url, room, [{ ...row, pdf: { ...row.pdf, half } }]);
  await chooseHalf('whole');
  await cue({ kind: 'plan-item', item: 'a' });
  await sendPage(url, room, 1, imageOf(1), 'whole');
  expect(await publicPages(url, room)).toEqual([1]);

  await chooseHalf('left');
  await expect.poll(() => wanted()[0]).toEqual({ hash: HASH, number: 1, half: 'left', isReady: false });
  for (const half of ['whole', 'right', undefined]) await sendPage(url, room, 1, imageOf(1), half);
  expect(await publicPages(url, room)).toEqual([]);
  await sendPage(url, room, 1, imageOf(1), 'left');
  expect(await publicPages(url, room)).toEqual([1]);
});
