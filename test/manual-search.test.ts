import path from 'node:path';
import { describe, expect, test } from 'vitest';
import { SearchIndex } from '#client/manual/search-index.ts';
import { snippetOf } from '#client/manual/snippet.ts';
import { SYNONYMS } from '#client/manual/synonyms.ts';
import { KEYWORDS } from '#scripts/support/manual/keywords.ts';
import { searchableSections } from '#scripts/support/manual/searchable-sections.ts';

const sections = searchableSections(path.join(import.meta.dirname, '../docs'));
const manual = await SearchIndex.of(sections);

const addressesFor = (query: string, index = manual) =>
  index.find(query).map(({ section }) => section.address);

/** An index of one section for each text, whose address is that text. */
const indexOf = (...texts: string[]) =>
  SearchIndex.of(texts.map((text) => ({ address: text, page: 'Page', heading: '', keywords: '', text })));

test('no page shows the comments that mark its generated parts', () => {
  expect(sections.filter(({ text }) => text.includes('<!--'))).toEqual([]);
});

describe('a teacher’s question', () => {
  test.each([
    ['phones cannot connect', 'teaching/troubleshooting.html#phones-cannot-connect'],
    ["students can't connect", 'teaching/troubleshooting.html#phones-cannot-connect'],
    ['my students cant get in', 'teaching/troubleshooting.html#phones-cannot-connect'],
    ['wifi', 'teaching/troubleshooting.html#phones-cannot-connect'],
    ['late student', 'teaching/troubleshooting.html#a-student-arrives-late'],
    ['everything is laggy', 'teaching/troubleshooting.html#the-wi-fi-is-bad-or-slow'],
    ['text too small on beamer', 'teaching/troubleshooting.html#the-walls-text-is-too-small'],
    ['lost my admin link', 'teaching/troubleshooting.html#you-lost-the-private-link'],
    ['rude nickname', 'teaching/troubleshooting.html#a-disruptive-student'],
    ['disrup', 'teaching/troubleshooting.html#a-disruptive-student'],
    ['how do students join', 'teaching/first-class.html#set-up-the-projector-and-let-the-students-join'],
    ['export grades', 'teaching/marks.html#export-grades'],
    ['take attendance', 'teaching/marks.html#which-marks-count'],
    ['how do studnets hand in homwork', 'teaching/homework.html#set-homework'],
    ['midterm', 'teaching/practice.html#exams'],
    ['print a worksheet', 'teaching/practice.html#on-paper'],
    ['get the scores into moodle', 'teaching/marks.html#grades-in-your-course-site'],
    ['gdpr', 'teaching/student-data.html'],
    ['colorblind', 'teaching/room.html#accessibility'],
    ['pdf', 'teaching/writing-a-lesson.html#printing-handouts-and-pdf'],
    ['is there a spanish version', 'teaching/room.html#languages'],
    ['make my own lesson', 'teaching/writing-a-lesson.html'],
    ['replay what happend', 'teaching/semester.html#replaying-a-class'],
    ['will it work with 3 students', 'teaching/live-class.html#class-size'],
    ['do i have to pay', 'operating/installation.html#cost-and-licence'],
    ['installat', 'operating/installation.html'],
    ['npm start error', 'operating/installation.html#if-the-server-does-not-start'],
    ['who answered what', 'teaching/marks.html#download-a-report'],
    ['delete a recording', 'teaching/semester.html#the-classs-page'],
    ['add a quiz question', 'teaching/writing-a-lesson.html#edit-it'],
    ['running out of time', 'teaching/first-class.html#if-you-run-late'],
    ['login', 'operating/access.html'],
  ])('“%s” finds %s among the first three', (query, address) => {
    expect(addressesFor(query).slice(0, 3)).toContain(address);
  });

  test('every problem in Troubleshooting is the first result for its heading', () => {
    const problems = sections.filter(({ address }) => address.startsWith('teaching/troubleshooting.html#'));
    expect(problems.length).toBeGreaterThan(15);
    expect(problems.map(({ heading }) => addressesFor(heading)[0])).toEqual(
      problems.map(({ address }) => address),
    );
  });

  test.each(['student', 'join', 'question', 'slow motion'])('“%s” finds teaching pages first', (query) => {
    const folders = addressesFor(query).map((address) => address.split('/')[0]);
    expect(folders.slice(0, 3)).toEqual(['teaching', 'teaching', 'teaching']);
  });
});

test.each([
  ['POST /api/classrooms', 'reference/http.html#post-apiclassrooms'],
  ['join event', 'reference/wire.html#a-students-requests'],
  ['ready-setup', 'reference/wire.html#the-canvas'],
  ['simulate command', 'reference/cli.html#simulate'],
  ['history checker', 'reference/cli.html#check'],
  ['--share', 'reference/cli.html#quorum-call'],
  ['DATA_DIR', 'operating/configuration.html#storage'],
  ['MongoDB rollback', 'reference/systems/mongodb.html#rollback'],
  ['How do I restore my backups?', 'operating/backup.html#restore'],
  ['dokker', 'operating/installation.html#docker'],
])('an operator’s or programmer’s “%s” finds %s among the first three', (query, address) => {
  expect(addressesFor(query).slice(0, 3)).toContain(address);
});

describe('a word', () => {
  test.each([
    [['timeout', 'time-out', 'time out']],
    [['login', 'log in', 'sign-in']],
    [['colour', 'color']],
    [['linearisable', 'linearizable']],
    [['centre', 'center']],
    [['licence', 'license']],
  ])('is found in each spelling of %j', async (spellings) => {
    for (const written of spellings) {
      const index = await indexOf(written, 'another text');
      for (const typed of spellings) expect(addressesFor(`${typed} `, index), typed).toEqual([written]);
    }
  });

  test.each(["can't", 'can’t', 'cant', 'cannot', "won't", 'doesnt'])(
    'keeps the “not” of “%s”',
    async (negation) => {
      const index = await indexOf('phones do connect', 'phones do not connect');
      expect(addressesFor(`phones ${negation} connect`, index)[0]).toBe('phones do not connect');
    },
  );

  test.each(['partiton', 'partitoin', 'pertision', 'hael'])(
    'is found despite the typo in “%s”',
    async (typed) => {
      expect(addressesFor(typed, await indexOf('heal the partition', 'another text'))).toEqual([
        'heal the partition',
      ]);
    },
  );

  test('is not taken for a typo if the manual has it', async () => {
    expect(addressesFor('stroke', await indexOf('stroke', 'strike'))).toEqual(['stroke']);
  });

  test('that the manual lacks does not change the results', () => {
    expect(addressesFor('ugh xylophone export grades')).toEqual(addressesFor('export grades'));
  });

  test('finds something at every letter', () => {
    const words =
      `installation accessibility linearisability troubleshooting theorem canvas wifi splitbrain colorblind
      blocking gdpr smartphone`.split(/\s+/);
    const beginnings = words.flatMap((word) => Array.from(word, (_, last) => word.slice(0, last + 1)));
    expect([...new Set(beginnings)].filter((beginning) => manual.find(beginning).length === 0)).toEqual([]);
  });
});

test('every section that has keywords exists', () => {
  const addresses = new Set(sections.map(({ address }) => address));
  const withKeywords = Object.entries(KEYWORDS).flatMap(([page, byAnchor]) =>
    Object.keys(byAnchor).map((anchor) => (anchor === '' ? page : `${page}#${anchor}`)),
  );
  expect(withKeywords.filter((address) => !addresses.has(address))).toEqual([]);
});

test('every synonym finds something', () => {
  const typed = SYNONYMS.flatMap(([words]) => words.split(', '));
  expect(typed.filter((word) => manual.find(`${word} `).length === 0)).toEqual([]);
});

test('a snippet is the plain text around the match, wherever in the section that is', async () => {
  const index = await indexOf(
    `First line\n${'Some filler. '.repeat(10)}Lookalikes such as Ana and Ána are numbered.`,
  );
  const parts = snippetOf(index.find('lookalike')[0]);
  expect(parts.map(({ text }) => text).join('')).toMatch(/^….* Lookalikes such as Ana and Ána/);
  expect(parts.filter(({ isMatch }) => isMatch)).toEqual([{ text: 'Lookalikes', isMatch: true }]);
});

// Without the space, "the" may be the beginning of "theorem".
test.each(['', '?!', 'the ', 'xylophone'])('“%s” finds nothing', (query) => {
  expect(manual.find(query)).toEqual([]);
});
