import path from 'node:path';
import { describe, expect, test } from 'vitest';
import { parseClassroomFile, serializeClassroomFile } from '#server/classrooms/state/file-format.ts';
import { ServedClass } from '../story/served-class.ts';
import { request } from '../support/api.ts';
import { startApp, temporaryFolder } from '../support/app.ts';
import { listFixtures, readFixture, unpackFixtures } from '../support/fixture-files.ts';
import { clockSetTo } from '../support/set-date.ts';
import { fixturesOf, readJson } from './fixtures.ts';

const SUFFIX = '.people.json';
const WEEK = 7 * 24 * 3_600_000;
const RELEASES = fixturesOf('');
const FILES = listFixtures(RELEASES).filter((name) => name.endsWith(SUFFIX));

const stateOf = (file: string) =>
  parseClassroomFile(readFixture(path.join(RELEASES, file)).toString(), path.basename(file, SUFFIX));

test.each(FILES)('%s lists what it played and asked, in the order of its acts', (file) => {
  const state = stateOf(file);
  const { entries } = state.sequence;
  const acts = entries.map(({ act }) => act);
  expect(acts).toEqual(acts.toSorted((a, b) => a - b));

  const played = entries.flatMap(({ kind, act }) => (kind === 'round' || kind === 'lesson' ? act : []));
  const withResult = state.acts.flatMap(({ rounds = [], round }, index) =>
    rounds.some(({ result }) => result) || round?.phase === 'reveal' ? index + 1 : [],
  );
  const { asked } = state.questions;
  const withAnswer = asked.flatMap(({ role, is }) => (role !== null && is === 'graded' ? role.act : []));
  const returned = state.acts.flatMap(({ returnsTo }, index) => (returnsTo ? index + 1 : []));
  expect([...played, ...returned]).toEqual(expect.arrayContaining([...withResult, ...withAnswer]));

  const listed = entries.flatMap((entry) => (entry.kind === 'question' ? entry.number : []));
  const ownAnswered = asked.flatMap(({ role, question, is }, index) =>
    role === null && question.topic === undefined && is === 'graded' ? index + 1 : [],
  );
  expect(listed).toEqual([...new Set(listed)]);
  expect(listed).toEqual(expect.arrayContaining(ownAnswered));
  expect(parseClassroomFile(serializeClassroomFile(state), 'any').sequence).toEqual(state.sequence);
});

test('a meeting in which a class only worked on a goal stays apart from the undated one before it', async () => {
  const fixture = path.join(fixturesOf('1.2.0'), 'folder/earlier-goal');
  const { code, secret, date } = readJson(fixture, 'class.json');
  const folder = await temporaryFolder();
  unpackFixtures(path.join(fixture, 'data'), folder);
  const { url } = await startApp({ folder, clock: clockSetTo(date) });
  const meetingsIn = async (route: string) =>
    (await request(url, `GET /api/classrooms/${code}/${route}`, secret)).body.meetings;
  const [first, second] = await meetingsIn('marks');
  expect(await meetingsIn('overview')).toMatchObject([
    { at: first.began, acts: [1, 2], students: 7 },
    { at: second.began, acts: [2], students: 1 },
  ]);
});

describe('a class of 3.0.0 that began with a question and slides', () => {
  const fixture = path.join(fixturesOf('3.0.0'), 'folder/mid-slides');
  const file = FILES.find((name) => name.startsWith('3.0.0/folder/mid-slides'));

  test('has no round in its story, and only the pages that it reached', async () => {
    const { id, code, date } = readJson(fixture, 'class.json');
    const folder = await temporaryFolder();
    unpackFixtures(path.join(fixture, 'data'), folder);
    const { url } = await startApp({ folder, clock: clockSetTo(date) });
    expect((await new ServedClass(url, id, code).story()).chapters).toMatchObject([
      { kind: 'question', questions: [{ text: 'May a bank choose AP?' }] },
      { kind: 'slides', title: 'Slides quorums', slides: { first: 1, last: 4 } },
    ]);
    expect(stateOf(file).sequence.entries.map(({ kind }) => kind)).toEqual(['question', 'pages']);
  });

  /** The sequence that is built for the fixture's class after `change` has edited its file. */
  function entriesAfter(change: (content) => void) {
    const { sequence: _, ...content } = JSON.parse(serializeClassroomFile(stateOf(file)));
    change(content);
    return parseClassroomFile(JSON.stringify({ ...content, version: 4 }), 'any').sequence.entries;
  }

  test('keeps only the title of noted slides whose pages its plan does not prove', () => {
    const entries = entriesAfter(({ acts, plan }) => {
      acts[0].plan.slides = [{ title: 'Replaced', at: plan.clock.startedAt, pages: { first: 1, last: 9 } }];
    });
    expect(entries).toMatchObject([{ kind: 'slides', title: 'Replaced' }, { kind: 'question' }, {}]);
    expect(entries[0]).not.toHaveProperty('pdf');
  });

  test('has an entry in each meeting in which its students played', () => {
    const entries = entriesAfter(({ acts, plan }) => {
      const at = plan.clock.lastStepAt;
      acts[0].sittings = [at, at + WEEK].map((time) => ({ at: time, people: ['p1'] }));
    });
    expect(entries.map(({ kind }) => kind)).toEqual(['question', 'pages', 'round', 'ending', 'round']);
    expect(entries[0]).not.toHaveProperty('isAboutAct');
  });
});
