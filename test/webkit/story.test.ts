import { writeFile } from 'node:fs/promises';
import path from 'node:path';
import { pathToFileURL } from 'node:url';
import { expect, test } from 'vitest';
import { PaintingClass } from '../canvas/painting-class.ts';
import { ServedClass } from '../story/served-class.ts';
import { temporaryFolder } from '../support/app.ts';
import { KEEP_DOWNLOAD, WebKit } from './webkit.ts';

const NEXT = /^Next moment$/;
const RESULT = 'You were promised 2 cells. You lost 2.';

test('a student replays their class and saves it, and the file opens', async () => {
  const painting = await PaintingClass.inPartition('last-write-wins');
  const [student] = await painting.paintOnBothSides(7, 8);
  await painting.healAndReveal();
  await painting.command({ kind: 'end' });
  const { url, id, code } = await ServedClass.of(painting.room, undefined, { root: process.cwd() });
  const phone = await WebKit.start({ width: 447, height: 664 });
  await phone.open(`${url}/check`);
  await phone.evaluate(
    'localStorage.setItem(arguments[0], arguments[1])',
    `quorum-call:seat:${code}`,
    student.token,
  );

  await phone.open(`${url}/replay/${id}`);
  await phone.press(NEXT);
  await phone.waitFor(
    `return document.querySelectorAll('[data-moving=false] [data-own=yours]').length === 2`,
  );
  await phone.press(NEXT);
  await phone.waitForText(RESULT);
  await phone.press(NEXT);
  await phone.press(NEXT);
  await phone.evaluate(KEEP_DOWNLOAD);
  await phone.press(/^Save my class$/);
  const file = path.join(await temporaryFolder(), 'my-class.html');
  await writeFile(file, await phone.waitFor('return window.saved'));
  expect(await phone.errors()).toEqual([]);

  await phone.open(pathToFileURL(file).href);
  await phone.waitForText(RESULT);
  const { picture, overflow } = await phone.evaluate(`return {
    picture: document.querySelector('.result svg[role=img]').getBoundingClientRect().toJSON(),
    overflow: document.documentElement.scrollWidth - innerWidth,
  }`);
  expect([picture.width > 300, Math.round(picture.width - picture.height), overflow > 0]).toEqual([
    true,
    0,
    false,
  ]);
});
