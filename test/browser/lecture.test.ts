import type { Page } from 'playwright-core';
import { beforeAll, describe, expect, test } from 'vitest';
import { expectAccessible } from '../support/axe.ts';
import { type BrowserClass, latestOperation, operate } from '../support/browser.ts';
import { SteppedStage } from '../support/browser-stepped.ts';
import { connectInstructor, newRef, type BrowserLine } from '../support/browser-line.ts';

/** A lecture: one classroom, several clusters, one cut for all of them. */
describe('a lecture in several clusters', () => {
  const stage = new SteppedStage();
  let lesson: BrowserClass;
  let wall: Page;
  let phone: Page;

  beforeAll(async () => {
    lesson = await stage.open({ system: 'etcd', nodes: 2, overflow: 'refuse' });
    wall = await lesson.wall();
  });

  /** The program that is the instructor. A line lasts for a test. */
  function teacher(): Promise<BrowserLine> {
    return connectInstructor(lesson.origin, lesson.room.code, lesson.room.secret);
  }

  test('whoever finds no free node waits, and is in as soon as the next act has one', async () => {
    phone = await lesson.student('Ada');
    await lesson.student('Ben');
    const late = await lesson.page(lesson.room.joinUrl, { viewport: { width: 390, height: 844 } });
    await late.getByLabel('Your name').fill('Cem');
    await late.getByRole('button', { name: 'Join', exact: true }).click();
    await late.getByText('All nodes are taken').waitFor();
    await expectAccessible(late);
    await operate(phone, 'Write', 'red');
    await latestOperation(phone, /red.*OK/s);

    const forms = Array.from({ length: 4 }, () => ({ system: 'cassandra', nodes: 4 }));
    const act = { kind: 'act', forms, overflow: 'refuse' } as const;
    expect(await (await teacher()).request('cue', { ref: newRef(), cue: act } as never)).toEqual({
      ok: true,
    });
    await phone.getByText('Now: Cassandra').waitFor();
    await wall.getByRole('heading', { name: 'Cassandra' }).waitFor();
    await late.getByRole('region', { name: /^Your (copy|node)$/ }).waitFor();
    await late.getByText(/cluster \d of 4/).waitFor();
  });

  test('one cut reaches every cluster, and the wall says in a sentence what came of it', async () => {
    const line = await teacher();
    await wall.getByRole('button', { name: /^Cluster 4:/ }).waitFor();
    await expectAccessible(wall);
    await line.request('everywhere', {
      ref: newRef(),
      command: { kind: 'cut', from: { group: 'A' }, to: { group: 'B' }, oneWay: false },
    });
    await wall.getByRole('heading', { name: /^4 clusters accept writes on more than one side/ }).waitFor();
    await expectAccessible(wall);
  });

  test('a press on a small picture shows it large, and Escape leads back', async () => {
    await wall.getByRole('button', { name: /^Cluster 3:/ }).click();
    await wall.getByText('Cluster 3 of 4').waitFor();
    await wall.getByText('SPLIT BRAIN').first().waitFor();
    await expectAccessible(wall);
    await wall.keyboard.press('Escape');
    await wall.getByRole('button', { name: /^Cluster 3:/ }).waitFor();
  });

  test('a goal has the wall until somebody tries, and then stays below the clusters', async () => {
    const line = await teacher();
    const question = { text: 'Read green.', goal: { ops: { kind: 'read', got: 'green' } } };
    await line.request('cue', { ref: newRef(), cue: { kind: 'ask', question } } as never);
    await wall.getByRole('heading', { name: 'Read green.' }).waitFor();
    await operate(phone, 'Write', 'blue');
    await wall.getByText('Make this happen: Read green.').waitFor();
    await wall.getByRole('button', { name: /^Cluster 3:/ }).waitFor();
    await expectAccessible(wall);
    await line.request('cue', { ref: newRef(), cue: { kind: 'dismiss' } } as never);
    await wall.getByText('Make this happen').waitFor({ state: 'detached' });
  });

  test('at the end wall and phones say how each act went, and lead to the replays', async () => {
    await (await teacher()).request('everywhere', { ref: newRef(), command: { kind: 'end' } });
    await wall.getByRole('heading', { name: 'This class is over' }).waitFor();
    for (const page of [wall, phone]) {
      const results = page.getByRole('list', { name: 'Chapters' });
      await expect
        .poll(() => results.innerText())
        .toMatch(/on etcd[^]*1 confirmed[^]*on Cassandra[^]*4 clusters/);
      await expectAccessible(page);
    }
    await expect
      .poll(() => wall.getByRole('img', { name: /QR code/ }).getAttribute('aria-label'))
      .toContain(`/replay/${lesson.room.id}`);
    await phone.getByRole('link', { name: /on etcd$/ }).click();
    await phone.waitForURL(`**/replay/${lesson.room.id}?step=1-1`);
    const list = await lesson.page(`/recordings?class=${lesson.room.id}`);
    await list.getByText('Act 2: 4 clusters').waitFor();
    await expectAccessible(list);
  });

  test('no page complained', () => {
    expect(lesson.errors).toEqual([]);
  });
});
