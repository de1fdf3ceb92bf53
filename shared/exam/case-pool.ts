import { canonical } from '#shared/base/json.ts';
import { randomAt, streamSeed } from '#shared/base/random.ts';
import { drawCase, rememberCase, trapsOf, type PracticeCase } from '#shared/practice/cases.ts';
import type { Level } from '#shared/practice/levels.ts';
import type { SkillId } from '#shared/practice/skill-ids.ts';
import { SKILLS } from '#shared/practice/skills.ts';

/** A generator cannot list its cases. After this many repeats in a row, its level counts as used up. */
const REPEATS_MAX = 2000;
/** So many neighbours in a pool differ in more than their colours and names. Every level has about twice as many shapes. */
const VARIED_NEIGHBOURS = 10;
/** Avoiding the neighbours' shapes for longer would hide the last cases of a level. */
const VARIED_ATTEMPTS_MAX = 20;
/** After this many new cases in a row with other profiles, a profile is too rare to look for. */
const MISSES_MAX = 300;

/** What a case states. Some skills also store the `past` that leads to it, which only the simulation needs. */
export function statedCase(practiceCase: PracticeCase): object {
  const { past: _, ...stated } = practiceCase.case as { readonly past?: unknown };
  return stated;
}

/** Cases of one skill and level count as equally hard if they have the same variant and the same traps. */
export function profileOf(practiceCase: PracticeCase): string {
  const variant = SKILLS[practiceCase.skill].variant?.(practiceCase.case) ?? null;
  return canonical([variant, trapsOf(practiceCase)]);
}

/** Different cases of one skill and level, in an order that the seed decides. */
export class CasePool {
  readonly cases: PracticeCase[] = [];
  readonly #byProfile = new Map<string, PracticeCase[]>();
  readonly #rareProfiles = new Set<string>();
  readonly #skill: SkillId;
  readonly #level: Level;
  readonly #seed: number;
  readonly #seen: Set<string>;
  #recent: readonly number[] = [];
  #draws = 0;
  #repeats = 0;

  /** The pools of one skill share `seen`, because two levels can have a case in common. */
  constructor(skill: SkillId, level: Level, seed: string, seen: Set<string>) {
    this.#skill = skill;
    this.#level = level;
    this.#seed = streamSeed(0, seed);
    this.#seen = seen;
  }

  get isUsedUp(): boolean {
    return this.#repeats >= REPEATS_MAX;
  }

  /** Draws until the pool has `size` cases or is used up. It yields after each draw, so that a page can pause it. */
  *growTo(size: number): Generator<void, void> {
    while (this.cases.length < size && !this.isUsedUp) {
      const avoided = this.#repeats < VARIED_ATTEMPTS_MAX ? this.#recent : [];
      const drawn = drawCase(this.#skill, this.#level, randomAt(this.#seed, this.#draws++), avoided);
      const identity = canonical(statedCase(drawn));
      if (this.#seen.has(identity)) {
        this.#repeats++;
      } else {
        this.#seen.add(identity);
        this.cases.push(drawn);
        this.#casesWith(profileOf(drawn)).push(drawn);
        this.#recent = rememberCase(this.#recent, drawn).slice(-VARIED_NEIGHBOURS);
        this.#repeats = 0;
      }
      yield;
    }
  }

  /** All cases with a profile, in the pool's order, after drawing until there are `size` of them or it gives up. */
  *withProfile(profile: string, size: number): Generator<void, readonly PracticeCase[]> {
    const found = this.#casesWith(profile);
    let misses = 0;
    while (found.length < size && !this.isUsedUp && !this.#rareProfiles.has(profile)) {
      const before = found.length;
      yield* this.growTo(this.cases.length + 1);
      misses = found.length > before ? 0 : misses + 1;
      if (misses === MISSES_MAX) this.#rareProfiles.add(profile);
    }
    return found;
  }

  #casesWith(profile: string): PracticeCase[] {
    const cases = this.#byProfile.get(profile) ?? [];
    this.#byProfile.set(profile, cases);
    return cases;
  }
}
