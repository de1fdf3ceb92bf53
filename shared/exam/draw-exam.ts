import { assert } from '#shared/base/assert.ts';
import { digest } from '#shared/base/digest.ts';
import { runToCompletion } from '#shared/base/incremental.ts';
import { canonical } from '#shared/base/json.ts';
import type { PracticeCase } from '#shared/practice/cases.ts';
import { LEVELS } from '#shared/practice/levels.ts';
import { elementAt, isDistinct, range } from '#shared/practice/lists.ts';
import { SKILL_IDS, skillTitle, type SkillId } from '#shared/practice/skill-ids.ts';
import { CasePool, profileOf, statedCase } from './case-pool.ts';
import { drawEqualVersions } from './equal-versions.ts';
import { t } from './messages.ts';
import type { ExamRequest } from './request.ts';

/** In every version, a question has the same skill, level and profile. No version has a case twice. */
export type Exam = {
  readonly request: ExamRequest;
  readonly versions: readonly (readonly PracticeCase[])[];
  /** Matches sheets with their key. It depends on the cases alone, so students may see it. */
  readonly code: string;
};

/** The skill that limits the number of questions has only `found` cases. */
export type Shortage = {
  readonly request: ExamRequest;
  readonly skill: SkillId;
  readonly found: number;
  /** The largest count that works with the request's other settings. */
  readonly countMax: number;
};

const CODE_DIGITS = 6;

/** Shares the questions evenly among the skills, and those of each skill among its levels. */
export function* drawExam(request: ExamRequest): Generator<void, Exam | Shortage> {
  const { skills, seed } = request;
  const levels = request.level === null ? LEVELS : [request.level];
  const pools: CasePool[] = [];
  let shortage: Shortage | undefined;
  for (const [position, skill] of skills.entries()) {
    // After a shortage, a later skill may still lower the limit.
    const count = shortage?.countMax ?? request.count;
    const wanted = Math.ceil((count - position) / skills.length);
    const seen = new Set<string>();
    const ownPools = levels.map((level) => new CasePool(skill, level, seed, seen));
    // Each skill begins at another level, so that even one question of each skill gives a mix.
    for (let turn = position; seen.size < wanted && ownPools.some(({ isUsedUp }) => !isUsedUp); turn++) {
      const pool = elementAt(ownPools, turn % ownPools.length);
      yield* pool.growTo(pool.cases.length + 1);
    }
    if (seen.size < wanted)
      shortage = { request, skill, found: seen.size, countMax: seen.size * skills.length + position };
    pools.push(...ownPools);
  }
  if (shortage !== undefined) return shortage;

  const sections: PracticeCase[][][] = [];
  for (const pool of pools)
    sections.push(yield* drawEqualVersions(pool, pool.cases.length, request.versions));
  const versions = range(0, request.versions - 1).map((version) =>
    sections.flatMap((section) => elementAt(section, version)),
  );
  const code = digest(versions.map((cases) => cases.map(statedCase)));
  return { request, versions, code: code.slice(0, CODE_DIGITS).toUpperCase() };
}

/** The skills that had too few equally hard cases, so that some versions share one. */
export function skillsWithSharedCases({ request, versions }: Exam): SkillId[] {
  const cases = versions.flat();
  return request.skills.filter(
    (id) => !isDistinct(cases.filter(({ skill }) => skill === id).map((one) => canonical(statedCase(one)))),
  );
}

export function shortageText({ request: { level }, skill, found, countMax }: Shortage): string {
  const facts = { skill: skillTitle(skill), found, countMax };
  return level === null ? t('shortage.all', facts) : t('shortage.level', { ...facts, level });
}

/** Four cases of every skill and level. */
const SAMPLE: ExamRequest = {
  skills: SKILL_IDS,
  level: null,
  count: SKILL_IDS.length * LEVELS.length * 4,
  versions: 1,
  seed: '0',
  title: '',
};
/** Further versions take much longer to draw, so they are sampled for one skill and level only. */
const VERSIONS_SAMPLE: ExamRequest = { ...SAMPLE, skills: ['cart'], level: 1, count: 2, versions: 3 };
const VERSION_DIGITS = 8;

let sampleDigest: string | undefined;

/** A digest of sample exams. It changes with the generators, so nobody has to remember to raise it. */
export function generatorVersion(): string {
  sampleDigest ??= digest(
    [SAMPLE, VERSIONS_SAMPLE].map((request) => {
      const exam = runToCompletion(drawExam(request));
      assert('versions' in exam, 'every skill has enough cases for the sample');
      return exam.versions.flat().map((practiceCase) => [practiceCase, profileOf(practiceCase)]);
    }),
  );
  return sampleDigest.slice(0, VERSION_DIGITS);
}
