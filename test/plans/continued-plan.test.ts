import { expect, test } from 'vitest';
import { withChangedCopy } from '#server/classrooms/state/plan/changed-copy.ts';
import { classRowsOf } from '#server/classrooms/state/plan/records.ts';
import { parsePlan } from '#shared/plans/parse-plan.ts';
import { continuedPlan } from '#shared/plans/replace-pdf/continued-plan.ts';
import { matchPages } from '#shared/plans/replace-pdf/page-matching.ts';
import { filesToCompare, shownRowsOf } from '#shared/plans/replace-pdf/shown-pages.ts';

/** A letter is a page with text of its own, and a dot is a picture. */
const FILES = { a: 'ABCDEF', b: 'ABCDEFG', c: 'ANBCDEF', d: 'A.C.EF', e: 'NA.C.EF', f: 'UVWXYA' };

function row(id: string, file: keyof typeof FILES, first: number, last: number) {
  const pdf = { hash: file.repeat(32), name: file, pageCount: FILES[file].length, first, last };
  return { id, kind: 'pause', title: id, minutes: 10, pdf };
}
const planOf = (items: object[]) => parsePlan({ version: 3, id: 'mine', title: '', items });
const textsOf = ({ name }) =>
  FILES[name].split('').map((letter: string) => (letter === '.' ? '' : `${letter}one ${letter}two`));
const described = (plan) =>
  classRowsOf(plan, 0).map(({ item, state, resumesAt }) => {
    const { name, first, last } = item['pdf'];
    return `${name} ${first}-${last} ${state}${resumesAt ? ` at ${resumesAt}` : ''}`;
  });

function storedPlan(items: object[], records) {
  const running = records.find(({ state }) => state === 'running');
  return { teachingPlan: planOf(items), records, onWall: running ? { slides: running.id } : {} };
}

/** The class's rows after the console has sent the changed plan. Sending it again must change nothing. */
function continued(items: object[], records, changed: object[], { hasOldFile = true } = {}): string[] {
  const send = (stored) => {
    const [rows, copy] = [classRowsOf(stored, 0), planOf(changed)];
    const comparisons = filesToCompare(shownRowsOf(rows), copy.items).map(([oldFile, file]) => {
      return { oldFile, file, matching: hasOldFile ? matchPages(textsOf(oldFile), textsOf(file)) : null };
    });
    return withChangedCopy(stored, parsePlan(continuedPlan(copy, rows, comparisons)));
  };
  const once = send(storedPlan(items, records));
  expect(described(send(once))).toEqual(described(once));
  return described(once);
}

const done = (id: string) => ({ id, state: 'done' });

test('a row that 3.0.0 has split goes on from its later half, with the same or another file', () => {
  const split = [row('x', 'a', 1, 2), row('x-rest', 'a', 3, 6)];
  expect(continued(split, [done('x')], [row('x', 'a', 1, 6)])).toEqual(['a 1-2 done', 'a 3-6 to-come']);
  const inRest = [done('x'), { id: 'x-rest', state: 'running', page: 4 }];
  expect(continued(split, inRest, [row('x', 'a', 1, 6)])).toEqual(['a 1-2 done', 'a 3-6 running']);
  expect(continued(split, inRest, [row('x', 'c', 1, 7)])).toEqual([
    'a 1-2 done',
    'a 3-4 running',
    'c 2-2 to-come',
    'c 6-7 to-come',
  ]);
});

test('an unfinished row takes the new file whole if its shown pages are where they were', () => {
  const records = [{ id: 'x', state: 'to-come', resumesAt: 3 }];
  expect(continued([row('x', 'a', 1, 6)], records, [row('x', 'b', 1, 7)])).toEqual(['b 1-7 to-come at 3']);
});

test('a split that the teacher has made since keeps only the unseen pages', () => {
  const records = [{ id: 'x', state: 'running', page: 3 }];
  const split = [row('x', 'a', 1, 3), row('y', 'a', 4, 6)];
  expect(continued([row('x', 'a', 1, 6)], records, split)).toEqual(['a 1-3 running', 'a 4-6 to-come']);
  expect(continued([row('x', 'a', 1, 6)], [done('x')], split)).toEqual(['a 1-6 done']);
});

test('pictures that were shown follow their neighbours', () => {
  expect(
    continued(
      [row('x', 'd', 1, 4), row('y', 'd', 5, 6)],
      [done('x')],
      [row('x', 'e', 2, 5), row('y', 'e', 6, 7)],
    ),
  ).toEqual(['d 1-4 done', 'e 6-7 to-come']);
});

test('without the earlier file, a row counts as shown for as many pages as it had, and the next row not at all', () => {
  const items = [row('x', 'a', 1, 3), row('y', 'a', 4, 6)];
  const withFirstRowTo = (last: number) =>
    continued(items, [done('x')], [row('x', 'b', 1, last), row('y', 'b', last + 1, 7)], {
      hasOldFile: false,
    });
  expect(withFirstRowTo(4)).toEqual(['a 1-3 done', 'b 4-4 to-come', 'b 5-7 to-come']);
  expect(withFirstRowTo(2)).toEqual(['a 1-3 done', 'b 3-7 to-come']);
});

test('a planned recap stays to come, slides that were left out stay out, and another deck loses no page', () => {
  const rowsIn = (file: 'a' | 'b') => [
    row('x', file, 1, 3),
    row('skipped', file, 4, 6),
    row('recap', file, 1, 2),
    row('other', 'f', 1, 6),
  ];
  expect(continued(rowsIn('a'), [done('x'), { id: 'skipped', state: 'left-out' }], rowsIn('b'))).toEqual([
    'a 1-3 done',
    'b 4-6 left-out',
    'b 1-2 to-come',
    'f 1-6 to-come',
  ]);
});

test('the server by itself keeps what was taught, and takes a changed row for a new one', () => {
  const stored = storedPlan(
    [row('x', 'a', 1, 2), row('y', 'a', 3, 6)],
    [done('x'), { id: 'y', state: 'to-come', resumesAt: 5 }],
  );
  expect(described(withChangedCopy(stored, planOf([row('x', 'c', 1, 3), row('y', 'c', 4, 7)])))).toEqual([
    'a 1-2 done',
    'a 3-4 done',
    'c 1-3 to-come',
    'c 4-7 to-come',
  ]);
});
