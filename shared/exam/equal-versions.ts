import { groupBy } from '#shared/base/group-by.ts';
import { isSameAnswer, keyOf, type PracticeCase } from '#shared/practice/cases.ts';
import { elementAt, maxBy, range } from '#shared/practice/lists.ts';
import { profileOf, type CasePool } from './case-pool.ts';

/** Among this many unused cases, a version looks for one whose answer differs from the earlier versions'. */
const CANDIDATES = 6;

/**
 * For each version, `size` different cases from a pool that has at least so many. A question has the same profile in
 * all versions.
 */
export function* drawEqualVersions(
  pool: CasePool,
  size: number,
  versionCount: number,
): Generator<void, PracticeCase[][]> {
  const profiles = yield* chooseProfiles(pool, size, versionCount);
  const versions = range(1, versionCount).map((): PracticeCase[] => []);
  for (const [profile, questions] of groupBy([...profiles.keys()], (index) => elementAt(profiles, index))) {
    const cases = yield* dealCases(pool, profile, questions.length, versionCount);
    // If the cases run out, they start over, so that versions which share one are as far apart as possible.
    let dealt = 0;
    for (const version of versions)
      for (const question of questions) version[question] = elementAt(cases, dealt++ % cases.length);
  }
  return versions;
}

/** The profiles of the pool's first cases, except those for which the other versions would have too few cases. */
function* chooseProfiles(pool: CasePool, size: number, versionCount: number): Generator<void, string[]> {
  const chosen: string[] = [];
  const tally = new Map<string, { readonly cases: number; readonly questions: number }>();
  // The search for a profile adds cases to the pool, and this loop reaches those too.
  for (const candidate of pool.cases) {
    if (chosen.length === size) return chosen;
    const profile = profileOf(candidate);
    const questions = tally.get(profile)?.questions ?? 0;
    const needed = (questions + 1) * versionCount;
    const { length: cases } = yield* pool.withProfile(profile, needed);
    if (cases >= needed) chosen.push(profile);
    tally.set(profile, { cases, questions: cases >= needed ? questions + 1 : questions });
  }
  // No profile has enough cases left, so each remaining question takes the one that repeats its cases least.
  while (chosen.length < size) {
    const [profile, { cases, questions }] = maxBy([...tally], ([, one]) => one.cases / (one.questions + 1));
    chosen.push(profile);
    tally.set(profile, { cases, questions: questions + 1 });
  }
  return chosen;
}

/** Different cases with one profile: `size` for the first version, then `size` for the next, while there are any. */
function* dealCases(
  pool: CasePool,
  profile: string,
  size: number,
  versionCount: number,
): Generator<void, PracticeCase[]> {
  const dealt = (yield* pool.withProfile(profile, size)).slice(0, size);
  const candidates: PracticeCase[] = [];
  while (dealt.length < size * versionCount) {
    const cases = yield* pool.withProfile(profile, dealt.length + CANDIDATES);
    candidates.push(...cases.slice(dealt.length + candidates.length, dealt.length + CANDIDATES));
    if (candidates.length === 0) break;
    const earlierVersions = range(1, Math.floor(dealt.length / size));
    const earlierAnswers = earlierVersions.map((distance) => keyOf(elementAt(dealt, -distance * size)));
    const best = maxBy(candidates, (candidate) => {
      const key = keyOf(candidate);
      const distance = earlierAnswers.findIndex((answer) => isSameAnswer(answer, key));
      return distance === -1 ? Infinity : distance;
    });
    dealt.push(...candidates.splice(candidates.indexOf(best), 1));
  }
  return dealt;
}
