import { expect, test } from 'vitest';
import { duration } from '#client/src/text/format.ts';
import { groupStyle, shapePath } from '#client/src/ui/groups.ts';
import { verdictOf } from '#client/src/pages/check/checks.ts';

test('groups A to H differ in hue, shape and letter, each by itself', () => {
  const looks = [...'ABCDEFGH'].map(groupStyle);
  for (const part of ['hue', 'shape', 'letter'] as const) {
    expect(new Set(looks.map((look) => look[part])).size).toBe(8);
  }
  expect(new Set(looks.map(({ shape }) => shapePath(shape, 10))).size).toBe(8);
});

test('a group’s look comes from its name alone', () => {
  expect(groupStyle('b')).toEqual(groupStyle('Group B'));
  expect(groupStyle('Row 3')).toMatchObject({ hue: 'c', letter: '3' });
  expect(groupStyle('Zürich')).toEqual(groupStyle('Zürich'));
  expect(groupStyle('I').hue).toBe('a');
});

test.each([
  ['left', 'right', 'middle'],
  ['east', 'west', 'north', 'south'],
  ['us', 'eu', 'asia'],
  ['minority', 'majority'],
  ['red', 'green', 'blue', 'yellow'],
])('%s, %s and what else goes with them look different', (...names) => {
  expect(new Set(names.map((name) => groupStyle(name).shape)).size).toBe(names.length);
});

test('times are said as people say them', () => {
  expect(duration(43)).toBe('43 ms');
  expect(duration(1234)).toBe('1.2 s');
  expect(duration(14_400)).toBe('14 s');
  expect(duration(125_000)).toBe('2 min 5 s');
});

test('one failure keeps a device out; another way of working does not', () => {
  const finding = (kind: 'ok' | 'info' | 'fail') => ({ name: 'reach', class: kind, text: '' }) as const;
  expect(verdictOf([finding('ok')])).toBe('good');
  expect(verdictOf([finding('ok'), finding('info')])).toBe('fair');
  expect(verdictOf([finding('info'), finding('fail')])).toBe('bad');
});
