import { expect, test } from 'vitest';
import { unpackJson } from '#shared/packing/packed-json.ts';
import { TASKS } from '#shared/challenges/tasks.ts';
import { expectAccessible } from '../support/axe.ts';
import { connectInstructor, newRef } from '../support/browser-line.ts';
import { Stage } from '../support/browser.ts';
import { editorOf, resultOf, testProgram } from '../support/challenge-page.ts';

const stage = new Stage();

test('a program follows the teacher’s partition onto the wall, through a reload and a restart', async () => {
  const room = await stage.open({ system: 'last-write-wins', nodes: 3 });
  const [teacher, wall] = [await room.console(), await room.wall()];
  await teacher.getByRole('button', { name: 'Menu' }).click();
  await teacher.getByRole('button', { name: 'Set a coding challenge' }).click();
  await wall.getByText('Press Test on your device').waitFor();

  const student = await room.page(room.room.joinUrl);
  await student.getByLabel('Your name').fill('Ada');
  await student.getByRole('button', { name: 'Join', exact: true }).click();
  const upload = student.waitForRequest(/\/challenge$/);
  await testProgram(student, `console.error('private');\n${TASKS.available.starter}`);
  const { transcript, ...rest } = (await upload).postDataJSON();
  expect(rest).toEqual({ seed: expect.any(Number) });
  expect(JSON.stringify(unpackJson(transcript, Infinity))).toMatch(/^(?!.*private).*read_ok/);
  const point = (stale: number) => ({ name: `1 program: 23 of 23 requests answered, ${stale} stale` });
  await wall.getByRole('button', point(0)).waitFor();

  // A poll keeps the undo history, the focus and the result.
  await editorOf(student).press('ControlOrMeta+a');
  await student.keyboard.type('x');
  const line = await connectInstructor(room.origin, room.room.code, room.room.secret);
  const cue = (cue: object) => line.request('cue', { ref: newRef(), cue } as never);
  await cue({ kind: 'ask', question: { text: 'Ready?', choices: [{ text: 'Yes' }, { text: 'No' }] } });
  await student.getByRole('button', { name: '1 Yes' }).click();
  await cue({ kind: 'dismiss' });
  await resultOf(student).waitFor();
  await student.keyboard.press('ControlOrMeta+z');
  await editorOf(student).filter({ hasText: 'private' }).waitFor();

  // The last version that ran stays on the wall.
  await testProgram(student, 'const = broken');
  await student.getByText('This version isn’t on the wall. On line 1').waitFor();
  await student.reload();
  await editorOf(student).filter({ hasText: 'broken' }).waitFor();
  await teacher.getByRole('button', { name: 'Cut the network' }).click();
  await student.getByText('On the wall: 23 of 23 requests answered, 7 stale').waitFor();
  await expectAccessible(teacher);

  const resent = student.waitForResponse(
    (response) => response.url().endsWith('/challenge') && response.ok(),
  );
  await stage.server.kill();
  await stage.server.start();
  await resent;
  await Promise.all([teacher.reload(), wall.reload()]);
  await teacher.getByRole('button', point(7)).click();
  await teacher.getByRole('button', { name: 'Step 4 of 9' }).click();
  await wall.getByText(/A client sends n5 a write/).waitFor();
  await expect.poll(() => wall.locator('[data-stage] [role=img]').getAttribute('aria-label')).toMatch(/copy/);

  await teacher.getByRole('button', { name: 'End the challenge' }).click();
  await student.getByRole('button', { name: 'Menu', exact: true }).waitFor();
});
