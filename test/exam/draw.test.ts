import { describe, expect, test } from 'vitest';
import { runToCompletion } from '#shared/base/incremental.ts';
import { canonical } from '#shared/base/json.ts';
import { statedCase } from '#shared/exam/case-pool.ts';
import { drawExam, shortageText, skillsWithSharedCases, type Shortage } from '#shared/exam/draw-exam.ts';
import { readRequest, type TypedRequest } from '#shared/exam/request.ts';
import { isRightAnswer, keyOf, type PracticeCase } from '#shared/practice/cases.ts';
import { SKILL_IDS } from '#shared/practice/skill-ids.ts';
import { SKILLS } from '#shared/practice/skills.ts';
import { sweepSeeds } from '../support/sweep.ts';
import { examOf, requestOf } from './support.ts';

const differentCases = (cases: readonly PracticeCase[]) =>
  new Set(cases.map((drawn) => canonical([drawn.skill, statedCase(drawn)]))).size;
const outline = (cases: readonly PracticeCase[]) => cases.map(({ skill, level }) => `${skill} ${level}`);

describe('drawing an exam', () => {
  test('versions have the same skills and levels in the same order, and other cases', () => {
    const { versions } = examOf({ count: SKILL_IDS.length * 4, versions: 4 });
    const everySkillAndLevel = SKILL_IDS.flatMap((skill) => [1, 2, 3, 4].map((level) => `${skill} ${level}`));
    expect(versions.map(outline)).toEqual(Array(4).fill(everySkillAndLevel));
    expect(differentCases(versions.flat())).toBe(SKILL_IDS.length * 16);
  });

  test('the first skills get the questions that do not divide evenly', () => {
    const [sheet] = examOf({ skills: ['cart', 'siblings', 'election'], level: 2, count: 4 }).versions;
    expect(outline(sheet)).toEqual(['cart 2', 'cart 2', 'siblings 2', 'election 2']);
  });

  test('one question of each skill still mixes the levels', () => {
    const [sheet] = examOf({ count: SKILL_IDS.length }).versions;
    expect(new Set(sheet.map(({ level }) => level)).size).toBe(4);
  });

  test('a seed repeats its cases, also if versions are added', () => {
    const { versions } = examOf({ versions: 2 });
    expect(examOf({ versions: 3 }).versions.slice(0, 2)).toEqual(versions);
    expect(examOf({ seed: '8' }).versions[0]).not.toEqual(versions[0]);
  });

  test('the cases of a short sheet differ in more than their colours', () => {
    const [sheet] = examOf({ skills: ['quorum-read'], level: 1, count: 11 }).versions;
    expect(new Set(sheet.map((drawn) => canonical(SKILLS['quorum-read'].shape(drawn.case)))).size).toBe(11);
  });

  test('a skill with too few cases says how many it has, and exactly that many fit on every sheet', () => {
    const wanted = { skills: ['quorum-size'], level: 1 } as const;
    const shortage = runToCompletion(drawExam(requestOf({ ...wanted, count: 1000 }))) as Shortage;
    expect(shortageText(shortage)).toContain(
      `only ${shortage.found} different cases at level 1. Ask for at most ${shortage.found} questions`,
    );
    const { versions } = examOf({ ...wanted, count: shortage.found, versions: 3 });
    expect(versions.map(differentCases)).toEqual(Array(3).fill(shortage.found));
    expect(() => examOf({ ...wanted, count: shortage.found + 1 })).toThrow(`only ${shortage.found}`);
  });

  test('a shortage names the tightest skill and the largest count that works', () => {
    const wanted = { skills: ['who-can-write', 'cart', 'quorum-size'], level: 1 } as const;
    const shortage = runToCompletion(drawExam(requestOf({ ...wanted, count: 600 }))) as Shortage;
    const casesOf = (skill) =>
      (runToCompletion(drawExam(requestOf({ skills: [skill], level: 1, count: 200 }))) as Shortage).found;
    expect(shortage.found).toBe(Math.min(casesOf('who-can-write'), casesOf('quorum-size')));
    expect(examOf({ ...wanted, count: shortage.countMax }).versions[0]).toHaveLength(shortage.countMax);
    expect(() => examOf({ ...wanted, count: shortage.countMax + 1 })).toThrow(shortage.skill);
    const reversed = requestOf({ ...wanted, skills: wanted.skills.toReversed(), count: 600 });
    expect(runToCompletion(drawExam(reversed))).toMatchObject({ skill: shortage.skill });
  });

  test('the code follows the cases, and not the title or the number of the seed', () => {
    const codeOf = (changes) => examOf({ skills: ['cart', 'siblings'], count: 2, ...changes }).code;
    expect(codeOf({})).toMatch(/^[\dA-F]{6}$/);
    expect(codeOf({ title: 'Final' })).toBe(codeOf({}));
    const others = [{}, { seed: '8' }, { count: 3 }, { versions: 2 }, { level: 4 }, { skills: ['cart'] }];
    expect(new Set(others.map(codeOf)).size).toBe(others.length);
  });

  test('in a mix, the larger levels make up for those that are used up', () => {
    const { found } = runToCompletion(
      drawExam(requestOf({ skills: ['quorum-size'], count: 5000 })),
    ) as Shortage;
    const [bank] = examOf({ skills: ['quorum-size'], count: found }).versions;
    expect(differentCases(bank)).toBe(found);
    expect(bank.filter(({ level }) => level === 4).length).toBeGreaterThan(found / 4 + 1);
  });
});

describe('equally hard versions', () => {
  /** Which misconceptions get a case right, and how it asks. */
  function difficulty(drawn: PracticeCase): string {
    const { asks, guarantee, rule } = drawn.case as Record<string, unknown>;
    const isRight = SKILLS[drawn.skill].misconceptions.map(({ answer }) =>
      isRightAnswer(drawn, answer(drawn.case)),
    );
    return JSON.stringify([drawn.skill, drawn.level, asks, guarantee, rule, isRight]);
  }

  test.each(SKILL_IDS)('%s: each question has the same traps and variant in all versions', (skill) => {
    for (const seed of sweepSeeds(20)) {
      const exam = examOf({ skills: [skill], count: 4, versions: 3, seed: String(seed) });
      const [first, ...others] = exam.versions.map((cases) => cases.map(difficulty));
      expect(others).toEqual([first, first]);
      expect([differentCases(exam.versions.flat()), skillsWithSharedCases(exam)]).toEqual([12, []]);
    }
  });

  test('neighbouring versions have different answers', () => {
    const { versions } = examOf({ skills: ['quorum-read', 'last-write'], count: 24, versions: 3 });
    const answers = versions.map((cases) => cases.map((drawn) => keyOf(drawn).join()));
    for (const version of [1, 2])
      expect(answers[version].filter((answer, index) => answer === answers[version - 1][index])).toEqual([]);
  });

  test('a question whose profile has too few cases is drawn again', () => {
    for (const seed of ['1', '2', '3', '4']) {
      const exam = examOf({ skills: ['quorum-size'], level: 4, count: 1, versions: 15, seed });
      expect(new Set(exam.versions.flat().map(difficulty)).size).toBe(1);
      expect(differentCases(exam.versions.flat())).toBe(15);
    }
  });

  test('if no profile has enough cases, only distant versions share one, and the exam says so', () => {
    const exam = examOf({ skills: ['quorum-size', 'cart'], level: 1, count: 2, versions: 26 });
    const cases = exam.versions.map(([first]) => first);
    const period = differentCases(cases);
    expect(period).toBeGreaterThan(5);
    for (let first = 0; first + period <= cases.length; first++)
      expect(differentCases(cases.slice(first, first + period))).toBe(period);
    expect(new Set(cases.map(difficulty)).size).toBe(1);
    expect(skillsWithSharedCases(exam)).toEqual(['quorum-size']);
  });
});

describe('reading a request', () => {
  const typed: TypedRequest = {
    skills: ['cart'],
    level: null,
    count: '8',
    versions: '1',
    seed: '1',
    title: '',
  };

  test.each<[Partial<TypedRequest>, string]>([
    [{ skills: [] }, 'at least one skill'],
    [{ skills: ['cart', 'constructor'] }, `“constructor”. Choose from ${SKILL_IDS.join(', ')}`],
    [{ level: '5' }, '1, 2, 3, or 4'],
    [{ level: '' }, '1, 2, 3, or 4'],
    [{ count: '5001' }, 'from 1 to 5,000'],
    [{ count: '0' }, 'from 1 to 5,000'],
    [{ count: '2.5' }, 'from 1 to 5,000'],
    [{ versions: '27' }, 'from 1 to 26'],
    [{ count: '2501', versions: '2' }, 'at most 5,000'],
    [{ seed: ' ' }, 'letters or digits'],
    [{ title: 'a'.repeat(101) }, 'at most 100'],
  ])('refuses %j', (changes, allowed) => {
    expect(readRequest({ ...typed, ...changes })).toEqual({ problem: expect.stringContaining(allowed) });
  });

  test('accepts the limits, and drops a repeated skill and characters that XML cannot hold', () => {
    const changes = { skills: ['cart', 'cart'], level: '4', count: '5000', title: ' a\0b\ud800c\uffff🎓 ' };
    expect(readRequest({ ...typed, ...changes })).toMatchObject({
      skills: ['cart'],
      level: 4,
      count: 5000,
      title: 'a b c 🎓',
    });
  });
});
