import { afterEach, expect, test, vi } from 'vitest';
import { paginate } from '#client/src/pages/exam/paper/paginate.ts';
import { wordPaper } from '#client/src/pages/exam/paper/word-paper.ts';
import {
  listPrintedExams,
  openPrintedExam,
  PRINTED_EXAMS_MAX,
  rememberPrintedExam,
} from '#client/src/pages/exam/printed-exams.ts';
import { storedSettings } from '#client/src/pages/exam/settings.ts';
import { SKILL_IDS } from '#shared/practice/skill-ids.ts';
import { examOf } from '../exam/support.ts';

const prepare = (changes) => ({ exam: examOf(changes), language: 'en', generator: '0123abcd' });
const small = (seed: number) => prepare({ skills: ['cart'], count: 1, seed: String(seed) });

afterEach(() => {
  vi.useRealTimers();
  localStorage.clear();
  sessionStorage.clear();
});

test('an exam of every skill comes back as it was printed', () => {
  const prepared = prepare({ count: SKILL_IDS.length, versions: 2, title: 'Final' });
  expect(rememberPrintedExam(prepared)).toBe(true);
  expect(listPrintedExams().map(openPrintedExam)).toEqual([prepared]);
});

test('the exam that was printed longest ago makes room, and printing one again keeps it', () => {
  vi.useFakeTimers({ toFake: ['Date'] });
  const first = Array.from({ length: PRINTED_EXAMS_MAX }, (_, seed) => seed);
  for (const seed of [...first, 0, 100]) {
    vi.setSystemTime(Date.now() + 1000);
    rememberPrintedExam(small(seed));
  }
  const seeds = listPrintedExams().map(({ exam }) => Number(exam.request.seed));
  expect(seeds).toEqual([100, 0, ...first.slice(2).toReversed()]);
});

test('an exam with a damaged case is not printed in part, and an unreadable entry hides no other', () => {
  rememberPrintedExam(prepare({ skills: ['cart'], count: 2 }));
  const [[name, text]] = Object.entries(localStorage);
  localStorage.setItem(name, text.replace('"edits"', '"lost"'));
  localStorage.setItem('quorum-call:printed-exam:cut', text.slice(0, 50));
  expect(listPrintedExams().map(openPrintedExam)).toEqual([null]);
});

test('a tab keeps the form that release 1.2.0 stored', () => {
  const form = {
    skills: ['cart'],
    level: null,
    language: 'en',
    title: '',
    seed: '7',
    sheetCount: '8',
    versions: '2',
    bankCount: '160',
  };
  sessionStorage.setItem('quorum-call:exam', JSON.stringify(form));
  expect(storedSettings()).toEqual({ ...form, isTwoSided: true });
});

test.each([
  [[], 'Each right tick: +1/3. Each wrong tick: −1/2. “At none of them”: −1.'],
  [['n3'], 'Each right tick: +1. Each wrong tick: −1/5.'],
])('the key says what each tick is worth, with %j down', (down, tickValues) => {
  const prepared = small(1);
  const given = {
    sides: [
      ['n1', 'n2'],
      ['n3', 'n4', 'n5'],
    ],
    down,
    w: 3,
    rule: 'majority',
  };
  const exam = { ...prepared.exam, versions: [[{ skill: 'who-can-write', level: 1, case: given } as const]] };
  expect(wordPaper({ ...prepared, exam }, 0).questions[0].tickValues).toBe(tickValues);
});

test('pages take whole questions, and the first also has the rules for marking', () => {
  const heights = { page: 100, marking: 20, questions: [50, 40, 60, 30] };
  const spans = (endsOnBack: boolean) =>
    paginate(heights, endsOnBack).map(({ start, end }) => `${start}-${end}`);
  expect(spans(false)).toEqual(['0-1', '1-3', '3-4']);
  expect(spans(true)).toEqual(['0-1', '1-3', '3-4', '4-4']);
});
