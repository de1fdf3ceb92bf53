import { pathToFileURL } from 'node:url';
import { expect, test } from 'vitest';
import { connectInstructor, newRef } from '../support/browser-line.ts';
import { expectNow } from '../support/browser-now.ts';
import { SteppedStage } from '../support/browser-stepped.ts';

const stage = new SteppedStage();

test('a Chinese lesson stays Chinese in an English reader’s saved file and player', async () => {
  const opened = await stage.open({ lesson: '01-who-may-write', language: 'zh-Hans' });
  const line = await connectInstructor(opened.origin, opened.room.code, opened.room.secret);
  const phone = await opened.page(opened.room.joinUrl);
  await phone.getByLabel('Your name').fill('Ada');
  await phone.getByRole('button', { name: 'Join', exact: true }).click();
  await phone.locator('html[lang=zh-Hans]').waitFor();
  for (;;) {
    const { slide, notes } = line.all('slide').at(-1);
    if (notes.next.does === 'end') break;
    const move = notes.next.does === 'skip-cards' ? 'skip-cards' : 'next';
    await line.request('cue', { ref: newRef(), cue: { kind: 'slide', move, act: 1, from: slide.index } });
    await stage.clock.pass(1000);
  }
  await line.request('command', { ref: newRef(), command: { kind: 'end' } });

  const save = phone.getByRole('button', { name: 'Save my class' });
  const [download] = await Promise.all([phone.waitForEvent('download'), save.click()]);
  await phone.getByRole('dialog', { name: 'Check your downloads' }).waitFor();
  const file = `${await download.path()}.html`;
  await download.saveAs(file);

  await phone.goto(`${opened.origin}/replay/${opened.room.id}?step=1-1/result`);
  await phone.locator('html[lang=zh-Hans] main[data-step=result]').waitFor();

  await phone.goto(pathToFileURL(file).href);
  await phone.locator('html[lang=en] section[lang=en]').getByText('What to remember').waitFor();
  const chapter = phone.locator('section[lang=zh-Hans]');
  await expectNow(chapter.locator('[lang=en]').count()).toBe(0);
  const englishWords = chapter
    .innerText()
    .then((text) => text.replace(/etcd|Raft|context deadline exceeded/g, '').match(/[a-z]{3,}/g));
  await expectNow(englishWords).toBeNull();
});

test('console, wall and phones each word the guide’s question in their own language', async () => {
  const opened = await stage.open({ system: 'etcd', workload: 'key-value', nodes: 5 });
  const line = await connectInstructor(opened.origin, opened.room.code, opened.room.secret);
  const [english, spanish] = [await opened.student('Ada'), await opened.student('Eva')];
  await spanish.goto(`${opened.origin}${opened.room.joinUrl}?lang=es`);
  const [teacher, wall] = [await opened.console(), await opened.wall()];
  await line.request('cue', { ref: newRef(), cue: { kind: 'language', language: 'de' } });
  await stage.clock.pass(5000);

  const question = 'Welche Schreibzugriffe werden während der Partition bestätigt?';
  await teacher.getByText(question).waitFor();
  await teacher.getByRole('button', { name: 'Abstimmen lassen' }).click();
  await wall.getByText(question).first().waitFor();
  await spanish.getByText('Las de ambos lados').waitFor();
  await english.getByText('Those on both sides').waitFor();
  expect(line.all('question').at(-1).question.text).toMatch(/which writes will be confirmed\?$/);
});
