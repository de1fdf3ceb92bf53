import { cleanup, fireEvent, render, screen } from '@testing-library/svelte';
import { Scorm12API } from 'scorm-again/scorm12';
import { afterEach, describe, expect, test, vi } from 'vitest';
import { skillsHomeworkLink } from '#client/src/features/lesson-picker/links.ts';
import { t as caseText } from '#client/src/features/practice/case/messages.ts';
import { skillOfPart } from '#client/src/features/practice/course-skills.ts';
import SkillsHomework from '#client/src/pages/home/SkillsHomework.svelte';
import { parseAddress } from '#client/src/pages/solo/address.ts';
import Homework from '#client/src/pages/solo/Homework.svelte';
import { BrowserProgress } from '#client/src/pages/solo/homework/browser-progress.svelte.ts';
import { resultsCsv } from '#client/src/pages/homework-results/results-csv.ts';
import { partsOf } from '#client/src/pages/solo/homework/listed-homework.ts';
import { ScormProgress } from '#client/src/pages/solo/homework/scorm/scorm-progress.svelte.ts';
import { ScormSession } from '#client/src/pages/solo/homework/scorm/session.ts';
import { decodeSuspended } from '#client/src/pages/solo/homework/scorm/suspend-data.ts';
import { skillResultOf } from '#client/src/pages/solo/homework/skill-result.ts';
import AssignedSkill from '#client/src/pages/solo/practice/AssignedSkill.svelte';
import { t } from '#client/src/pages/solo/practice/messages.ts';
import { startSkill } from '#shared/practice/progress.ts';
import { SKILL_IDS, skillTitle } from '#shared/practice/skill-ids.ts';
import { answerOnScreen, changeInOtherTab, press, storedEntry } from './practice-support.ts';
import { tableOf } from '../support/homework-table.ts';

afterEach(() => {
  cleanup();
  localStorage.clear();
});

const addressOf = (link: string) => parseAddress(new URL(link, 'http://host/solo.html'));
const standing = (level, cases: number, isFinished = false) => ({ level, cases, isFinished, right: 0 });

/** Answers the cases on the screen, and stops at the feedback for the last. `entry`: the one with the open case. */
async function answer(entry: string, ...marks: boolean[]): Promise<void> {
  for (const isRight of marks) {
    if (storedEntry(entry).answer !== null) await press(caseText('next'));
    await answerOnScreen(storedEntry(entry).open, isRight);
  }
}

describe('a link', () => {
  test.each([
    '?homework#skills=cart,history',
    '?homework#skills=cart%2Chistory).',
    '?homework%23skills=3Dcart,HISTORY,cart,%20and',
    '?course=7&homework#skills=cart,history&practice=election',
  ])('assigns its skills, whatever mail and course sites do to it: %s', (link) => {
    expect(addressOf(link)).toEqual({ kind: 'skills', skills: ['cart', 'history'], skill: null });
  });

  test('with an unknown skill is refused, so that nobody does a part of their homework', () => {
    expect(() => addressOf('?homework#skills=cart,hist')).toThrow('a skill that doesn’t exist here: hist');
  });

  test('to a course or a lesson gains no part', () => {
    expect(addressOf('?homework#course=class-2&skills=x')).toEqual(addressOf('?homework#course=class-2'));
    expect(addressOf('?homework&skills=cart&open=live-shop')).toEqual({
      kind: 'homework',
      lesson: 'live-shop',
    });
  });

  test('that was issued when there were eight skills keeps those eight', () => {
    const eight = 'who-can-write,history,quorum-size,quorum-read,last-write,siblings,cart,election';
    for (const lessons of ['', 'course=core-rounds&', 'course=ten-weeks&']) {
      const parts = partsOf(addressOf(`?homework#assignment=2027-01-04-ab2c&${lessons}skills=${eight}`));
      expect(parts.flatMap((part) => skillOfPart(part) ?? []).toSorted()).toEqual(
        eight.split(',').toSorted(),
      );
    }
  });

  test('names the skills that a teacher ticks, in teaching order', async () => {
    render(SkillsHomework);
    expect(screen.queryByRole('textbox')).toBeNull();
    for (const name of [/^What is in the cart/, /^Who can write/])
      await fireEvent.click(screen.getByRole('checkbox', { name }));
    expect(addressOf(screen.getByRole<HTMLInputElement>('textbox').value).skills).toEqual([
      'who-can-write',
      'cart',
    ]);
  });
});

describe('homework by link', () => {
  const ENTRY = 'homework@/:practice:cart';

  async function open(skill: 'cart' | null, ready: string | RegExp): Promise<void> {
    cleanup();
    history.replaceState(null, '', skillsHomeworkLink(['cart', 'history'], skill));
    render(Homework, { address: parseAddress(location) });
    await screen.findByRole('button', { name: ready }, { timeout: 20_000 });
  }

  test('has its own levels, leads from skill to skill, and puts level and cases in the result file', async () => {
    changeInOtherTab('learning@/:practice:cart', startSkill('cart', 1, standing(4, 9, true)));
    await open('cart', caseText('tryCase'));
    await answer(ENTRY, true, false, true, true, true, true);
    await press(t('nextSkill'));
    await screen.findByRole('heading', { name: skillTitle('history') });
    expect(parseAddress(location).skill).toBe('history');

    await open(null, /^Continue: /);
    screen.getByText('1 of 2 skills finished');
    screen.getByText('Finished after 6 cases');
    expect(new BrowserProgress().toFile(['skill:cart'], new Date()).lessons).toEqual([
      {
        id: 'skill:cart',
        title: 'What is in the cart?',
        version: '1',
        isFinished: true,
        questions: [],
        practice: { level: 4, cases: 6 },
      },
    ]);
    expect(storedEntry('learning@/:practice:cart').cases).toBe(9);
  });

  test('keeps the level of its result when the stored case is damaged', async () => {
    new BrowserProgress().record('skill:cart', skillResultOf('cart', standing(3, 4)));
    localStorage.setItem(`quorum-call:${ENTRY}`, '[');
    await open('cart', caseText('check'));
    expect(screen.getByRole('alert').textContent).toBe(t('damagedCase'));
    expect(storedEntry(ENTRY)).toMatchObject({ level: 3, cases: 4 });
  });
});

describe('a SCORM package', () => {
  function launch(suspendData = '', student = 'ada', keys = ['skill:cart', 'skill:history']) {
    cleanup();
    const api = new Scorm12API({ logLevel: 5 });
    api.loadFromJSON({ core: { student_id: student }, suspend_data: suspendData }, 'cmi');
    const progress = new ScormProgress(ScormSession.open(api), keys, () => Promise.resolve(true));
    const homework = {
      parts: keys,
      onresult: (result) => progress.record(result.id, result),
      isFinished: (part) => progress.results[part]?.isFinished === true,
      warning: () => progress.warning,
    };
    render(AssignedSkill, { skill: 'cart', progress, homework });
    return { cmi: api.cmi, progress, entry: `homework@/:${progress.ownKey('practice:cart')}` };
  }

  test('keeps the level from device to device and back, and scores a finished skill', async () => {
    const phone = launch();
    await answer(phone.entry, true, true);
    const storageOfPhone = { ...localStorage };
    localStorage.clear();

    const laptop = launch(phone.cmi.suspend_data);
    expect(storedEntry(laptop.entry).open.level).toBe(3);
    await answer(laptop.entry, false);
    localStorage.clear();
    for (const [key, text] of Object.entries(storageOfPhone)) localStorage.setItem(key, text);

    const again = launch(laptop.cmi.suspend_data);
    expect(storedEntry(again.entry)).toMatchObject({ level: 2, cases: 3, answer: null });
    expect(again.cmi.core.score.raw).toBe('');
    await answer(again.entry, true, true, true);
    await vi.waitFor(() => expect(again.cmi.core.score.raw).toBe('50'));
    expect(again.cmi.core.lesson_status).toBe('incomplete');
  });

  test('does not give one student’s level to the next in the same browser', async () => {
    const ada = launch();
    await answer(ada.entry, true);
    expect(storedEntry(launch('', 'ben').entry)).toMatchObject({ level: 1, cases: 0 });
  });

  test('fits all skills into 4,096 characters', async () => {
    const keys = SKILL_IDS.map((skill) => `skill:${skill}`);
    const { cmi, progress } = launch('', 'ada', keys);
    for (const skill of SKILL_IDS)
      progress.record(`skill:${skill}`, skillResultOf(skill, standing(4, 1e9, true)));
    await vi.waitFor(() => expect(cmi.core.score.raw).toBe('100'));
    expect(cmi.suspend_data.length).toBeLessThanOrEqual(4096);
  });

  test('reads a lesson’s entry, and a skill’s damaged one, without a level', () => {
    const { results } = decodeSuspended('qc1;a;live-shop,8cfe,F,0a1bR;skill:cart,1,U,,x,-1');
    expect(Object.values(results).map((result) => 'practice' in result)).toEqual([false, false]);
  });
});

test('the teacher’s table has the latest level, or the first finish, after its earlier columns', () => {
  const file = (name: string, hour: number, ...lessons) => ({
    name,
    browser: name,
    savedAt: new Date(Date.UTC(2026, 8, 1, hour)).toISOString(),
    lessons,
  });
  const cart = (...given: Parameters<typeof standing>) => skillResultOf('cart', standing(...given));
  const table = tableOf([
    file('Ada', 1, cart(3, 2)),
    file('Ada', 2, cart(1, 4)),
    file('Ben', 1, cart(4, 5, true)),
    file('Ben', 2, cart(2, 9)),
    file('Cem', 1),
  ]);
  const rows = resultsCsv(table).trim().split('\r\n');
  expect(rows.map((row) => row.replaceAll('"', '').split(',').slice(-3))).toEqual([
    ['Finished', 'Level', 'Cases'].map((column) => `${column}: What is in the cart?`),
    ['0', '1', '4'],
    ['1', '4', '5'],
    ['', '', ''],
  ]);
});
