import { deflateSync, inflateSync } from 'fflate';
import { describe, expect, test } from 'vitest';
import {
  fileFragment,
  homeworkLink,
  lessonInFragment,
  soloLink,
} from '../../client/src/features/lesson-picker/links.ts';
import { LESSON_LIMITS } from '../../shared/teaching/limits.ts';

const lesson = { id: 'mine', words: { title: 'Überall? 分区 <b>🙂</b>', hint: 'a long hint '.repeat(500) } };
const fragmentOf = (text: string) =>
  `#file=${Buffer.from(deflateSync(Buffer.from(text))).toString('base64url')}`;

describe('links to lessons', () => {
  test('name a built-in lesson in the query, and carry any other in the fragment', () => {
    expect(soloLink('04-one-copy')).toBe('/solo.html?lesson=04-one-copy');
    expect(homeworkLink('04-one-copy')).toBe('/solo.html?homework&lesson=04-one-copy');
    expect(soloLink(lesson)).toMatch(/^\/solo\.html#file=[\w-]+$/);
    expect(homeworkLink(lesson)).toMatch(/^\/solo\.html\?homework#file=[\w-]+$/);
  });

  test('give the lesson back unchanged', () => {
    expect(lessonInFragment(fileFragment(lesson))).toEqual(lesson);
    expect(lessonInFragment('#other')).toBeNull();
  });

  test('name their version; one without is the same lesson, and a later one says what to do', () => {
    const data = Buffer.from(fileFragment(lesson).slice('#file='.length), 'base64url');
    expect(JSON.parse(Buffer.from(inflateSync(data)).toString()).version).toBe(1);
    const [old, current] = [fragmentOf(JSON.stringify(lesson)), fileFragment(lesson)];
    expect(JSON.stringify(lessonInFragment(current))).toBe(JSON.stringify(lessonInFragment(old)));
    expect(() => lessonInFragment(fragmentOf('{"version":2}'))).toThrow(
      'newer release of Quorum Call. Reload',
    );
  });

  test('that are cut short or hold no lesson are refused', () => {
    const whole = fileFragment(lesson);
    for (const fragment of ['#file=', '#file=%%', whole.slice(0, -8), fragmentOf('[]'), fragmentOf('{')])
      expect(() => lessonInFragment(fragment)).toThrow('incomplete or damaged');
  });

  test('may inflate to the size limit of a lesson file, and no further', () => {
    const ofSize = (bytes: number) => fragmentOf(`{"a":"${'x'.repeat(bytes - 8)}"}`);
    expect(lessonInFragment(ofSize(LESSON_LIMITS.bytes))).toHaveProperty('a');
    expect(() => lessonInFragment(ofSize(LESSON_LIMITS.bytes + 1))).toThrow('limit of 64 KiB');
  });
});
