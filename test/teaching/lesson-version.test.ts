import { expect, test } from 'vitest';
import { parseLesson } from '#shared/teaching/checks/check-lesson.ts';
import { EXAMPLE } from './example.ts';
import { VirtualClass } from './virtual-class.ts';

test('a lesson file of version 1 is taught, also after a restart', async () => {
  const room = await VirtualClass.open({ version: 1, ...EXAMPLE }, 1);
  await room.restart('kill');
  await room.playTo('result');
  expect(room.wall.slide.content.rightChoice).toBe(EXAMPLE.expected);
});

test('a later version is named before any field that it may have changed', () => {
  expect(() => parseLesson({ chapters: [], version: 4 })).toThrow(
    /^lesson\.version: is 4, .* Update Quorum Call/,
  );
});

test.each([0, -1, 1.5, '1', '2', null, [2]])('%j is not a version', (version) => {
  expect(() => parseLesson({ ...EXAMPLE, version })).toThrow('lesson.version: must be 1');
});
