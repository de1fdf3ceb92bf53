import { cleanup, fireEvent, render, screen } from '@testing-library/svelte';
import { afterEach, describe, expect, test } from 'vitest';
import { Draft } from '#client/src/features/challenges/draft.svelte.ts';
import HomeworkLink from '#client/src/features/lesson-picker/HomeworkLink.svelte';
import { homeworkLink } from '#client/src/features/lesson-picker/links.ts';
import { demonstrationSteps } from '#client/src/features/practice/watch/demonstration-steps.ts';
import YourHomework from '#client/src/pages/home/learner/YourHomework.svelte';
import SkillsHomework from '#client/src/pages/home/SkillsHomework.svelte';
import { parseAddress } from '#client/src/pages/solo/address.ts';
import Homework from '#client/src/pages/solo/Homework.svelte';
import { listedAssignment, sectionsOf } from '#client/src/pages/solo/homework/assignment.ts';
import { BrowserProgress } from '#client/src/pages/solo/homework/browser-progress.svelte.ts';
import { partsOf } from '#client/src/pages/solo/homework/listed-homework.ts';
import { openAssignmentOf } from '#client/src/pages/solo/homework/open-assignments.ts';
import { skillResultOf } from '#client/src/pages/solo/homework/skill-result.ts';
import { strictQuorums } from '#shared/practice/scripts.ts';
import { ENGLISH, withLanguage } from '#shared/text/catalogue.ts';
import { SHORT_LESSON } from '../support/short-lesson.ts';
import { press } from './practice-support.ts';

const [FIRST, SECOND] = ['2027-01-05-aaaa', '2027-01-12-bbbb'];
const FINISHED = skillResultOf('cart', { level: 4, cases: 4, isFinished: true, right: 4 });

afterEach(() => {
  cleanup();
  localStorage.clear();
});

const shownAddress = () =>
  parseAddress(new URL(screen.getByRole<HTMLInputElement>('textbox', { name: 'Homework link' }).value));

describe('a teacher', () => {
  /** Opens the dialog, copies its link by hand, and returns the assignment ID. */
  async function share(lesson: string | object): Promise<string> {
    cleanup();
    render(HomeworkLink, { label: 'Homework link', link: homeworkLink(lesson) });
    await fireEvent.copy(screen.getByRole('textbox', { name: 'Homework link' }));
    return shownAddress().assignment;
  }

  test('gets a new assignment each time, unless they continue the one before', async () => {
    const first = await share('05-both-said-yes');
    expect(screen.queryByRole('checkbox')).toBeNull();
    expect(await share('05-both-said-yes')).not.toBe(first);
    await fireEvent.click(screen.getByRole('checkbox', { name: /^Continue the assignment/ }));
    expect(shownAddress().assignment).toBe(first);
  });

  test('continues the assignment after correcting their own lesson', async () => {
    const corrected = { ...SHORT_LESSON, words: { ...SHORT_LESSON.words, explains: 'Corrected.' } };
    const first = await share(SHORT_LESSON);
    expect(await share(corrected)).toBe(first);
    expect(await share(corrected)).not.toBe(first);
  });

  test('adds skills to a course, and each follows its lesson', async () => {
    render(SkillsHomework, { subject: 'core-rounds' });
    await fireEvent.click(screen.getByRole('checkbox', { name: /^What is in the cart/ }));
    const address = shownAddress();
    const lastMeeting = ['live-shop', '35-merging-by-hand', 'skill:cart', '23-one-shop-two-stores'];
    expect(partsOf(address).slice(-4)).toEqual(lastMeeting);
    expect(sectionsOf(listedAssignment(address))[2].lessons.map(({ key }) => key)).toEqual(lastMeeting);
  });
});

describe('a student', () => {
  const linkTo = (assignment?: string) =>
    `/solo.html?homework#${assignment ? `assignment=${assignment}&` : ''}skills=cart`;

  async function open(assignment: string | undefined, finished: number): Promise<void> {
    cleanup();
    render(Homework, { address: parseAddress(new URL(linkTo(assignment), location.href)) });
    await screen.findByText(`${finished} of 1 skill finished`, {}, { timeout: 20_000 });
  }

  test('starts afresh in each assignment, and keeps the progress of earlier links', async () => {
    new BrowserProgress().record('skill:cart', FINISHED);
    await open(FIRST, 0);
    new BrowserProgress(FIRST).record('skill:cart', FINISHED);
    await open(SECOND, 0);
    await open(FIRST, 1);
    await open(undefined, 1);
    expect(openAssignmentOf('skill:cart')).toBe(`${linkTo(SECOND)}&practice=cart`);
  });

  test('finds homework on the start page until it is handed in or hidden', async () => {
    new BrowserProgress(FIRST).record('skill:cart', FINISHED);
    await open(SECOND, 0);
    await open(FIRST, 1);
    const { unmount } = render(YourHomework);
    screen.getByText(`Finished, but not handed in · ${FIRST}`);
    unmount();
    await fireEvent.input(screen.getByLabelText('Your name'), { target: { value: 'Ada' } });
    await press('Copy my result');
    await screen.findByText(/^(Copied|Copy the text below)/);

    await open(FIRST, 1);
    render(YourHomework);
    expect(screen.getByRole('link', { name: /^Open: / }).getAttribute('href')).toBe(linkTo(SECOND));
    await press(/^Hide: /);
    expect(screen.queryByText('Your homework')).toBeNull();
  });
});

test('a challenge has its tick only while its program is the one that passed', () => {
  const draft = new Draft('single');
  draft.source = 'good';
  draft.recordTest('good', 'passes');
  expect(new Draft('single').hasPassed).toBe(true);
  draft.source = 'bad';
  expect([draft.hasPassed, new Draft('single').hasPassed]).toEqual([false, false]);
});

test('a demonstration names its key in the page’s language', () => {
  const steps = [{ at: 1000, do: 'read', node: 'n1', key: 'colour' }];
  const demonstration = {
    script: { ...strictQuorums(3, 2, 2), steps, until: 3000 },
    from: 0,
    view: { kind: 'quorum', keys: ['colour'] },
  };
  const [{ sentences }] = withLanguage({ ...ENGLISH, names: { colour: 'Farbe' } }, () =>
    demonstrationSteps(demonstration),
  );
  expect(sentences.join()).toContain('Farbe');
});
