import { expect, onTestFinished, test } from 'vitest';
import { READY_SETUPS } from '../../shared/classroom/ready-setups.ts';
import { join, PHONE } from '../support/browser.ts';
import { connectInstructor, newRef } from '../support/browser-line.ts';
import { SteppedStage } from '../support/browser-stepped.ts';
import { teach } from '../support/browser-teacher.ts';

const stage = new SteppedStage();

/** A student who has waited in the lobby, and the scripts and styles that their phone requests from then on. */
async function joinEarly(form: object) {
  const opened = await stage.open(form);
  onTestFinished(() => opened.close());
  const phone = await opened.page(opened.room.joinUrl, PHONE);
  // Shortens the pauses between downloads.
  await phone.evaluate(() => {
    const { random } = Math;
    Math.random = () => random() / 100;
  });
  const lastPart = phone.waitForRequest(/MyClass.*\.js/);
  await join(phone, 'Ada');
  // Resolves once the files that it imports have arrived too.
  await phone.evaluate(`import(${JSON.stringify((await lastPart).url())}).then(() => true)`);
  const requested: string[] = [];
  phone.on('request', (request) => /\.(?:js|css)$/.test(request.url()) && requested.push(request.url()));
  return { opened, phone, requested };
}

test('painting and the rounds on other systems make a phone request nothing', async () => {
  const { opened, phone, requested } = await joinEarly({ system: 'etcd', workload: 'canvas', nodes: 3 });
  const teacher = await connectInstructor(opened.origin, opened.room.code, opened.room.secret);
  async function cue(cue: object): Promise<void> {
    const reply = await stage.clock.during('the cue', teacher.raw('cue', { ref: newRef(), cue }));
    expect(reply).toMatchObject({ ok: true });
    await stage.clock.pass(1000);
  }
  for (const [round, { system, workload }] of READY_SETUPS.entries()) {
    const forms = [{ system, workload, nodes: 3, spares: 0, knobs: {} }];
    if (round > 0) await cue({ kind: 'act', forms, overflow: 'share' });
    for (const move of ['remove-bots', 'clear'])
      await cue({ kind: 'canvas', move, picture: teacher.all('canvas').at(-1).canvas.picture.number });
    await phone.getByRole('button', { name: 'Pick for me' }).click();
    await phone.getByText('1 cell confirmed as yours.').first().waitFor();
  }
  expect([requested, opened.errors]).toEqual([[], []]);
});

test('a lesson’s first steps make a phone request nothing', async () => {
  const { opened, phone, requested } = await joinEarly({ lesson: '05-both-said-yes' });
  const teacher = await teach(stage, opened);
  await teacher.canGoOn();
  while (teacher.view().slide.content.kind !== 'question') {
    const { notes, slide } = teacher.view();
    const move = notes.next.does === 'skip-cards' ? 'skip-cards' : 'next';
    await teacher.cue({ kind: 'slide', move, act: notes.act, from: slide.index });
    await stage.clock.pass(500);
    await teacher.canGoOn();
  }
  await phone.getByRole('button', { name: /^4 / }).waitFor();
  await phone.getByRole('button', { name: 'Inside your node' }).click();
  expect([requested, opened.errors]).toEqual([[], []]);
});
