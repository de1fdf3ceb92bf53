import { expect, test } from 'vitest';
import { check } from '#shared/checker/check.ts';
import type { Operation } from '#shared/checker/history.ts';
import { collectionsOf, restrictCollections } from '#shared/checker/weak/collections.ts';
import { contradictionOf } from '#shared/checker/weak/contradiction.ts';
import { relationsOf, type Relations } from '#shared/checker/weak/relations.ts';
import { visibilityContradiction } from '#shared/checker/weak/visibility.ts';
import { historyOfOnly } from '#shared/checker/weak/witness.ts';
import { prepareLines, uniqueHistory, WEAKER } from '../support/checker/agreement.ts';
import { collectionHistory } from '../support/checker/collections-by-force.ts';
import { BOUND } from '../support/checker/weak-by-force.ts';
import { createChance } from '../support/runs.ts';
import { sweepUntil } from '../support/sweep.ts';

test('register witnesses of every weak model are violations, and minimal', () => {
  const seen = new Map<string, number>();
  for (const seed of sweepUntil(2000, () => WEAKER.every((model) => (seen.get(model) ?? 0) > 20))) {
    const history = prepareLines('kv', uniqueHistory(seed, 12));
    const relations = relationsOf(history);
    if (relations.kind !== 'known') continue;
    for (const model of WEAKER) {
      const { verdict, witness = [] } = check(history, model, { bound: BOUND });
      if (verdict !== 'violated') continue;
      seen.set(model, (seen.get(model) ?? 0) + 1);
      expect(isBroken(witness, relations, model), `seed ${seed}, ${model}`).toBe(true);
      for (const left of witness) {
        const others = witness.filter((each) => each !== left);
        expect(isBroken(others, relations, model), `seed ${seed}, ${model}, without ${left.at}`).toBe(false);
      }
    }
  }
  for (const model of WEAKER) expect(seen.get(model) ?? 0, model).toBeGreaterThan(20);
});

test('set and list witnesses of every weak model are violations, and minimal', () => {
  const seen = new Map<string, number>();
  for (const seed of sweepUntil(1500, () => WEAKER.every((model) => (seen.get(model) ?? 0) > 10))) {
    const lines = collectionHistory(createChance(seed));
    const history = prepareLines(lines.some(({ op }) => op === 'append') ? 'append' : 'set', lines);
    const collections = collectionsOf(history);
    if (collections.kind !== 'known') continue;
    for (const model of WEAKER) {
      const { verdict, witness = [] } = check(history, model, { bound: BOUND });
      if (verdict !== 'violated') continue;
      seen.set(model, (seen.get(model) ?? 0) + 1);
      const contradicts = (kept: readonly Operation[]) =>
        visibilityContradiction(restrictCollections(collections, new Set(kept)), model, BOUND)
          .contradiction !== null;
      expect(contradicts(witness), `seed ${seed}, ${model}`).toBe(true);
      for (const left of witness) {
        const others = witness.filter((each) => each !== left);
        expect(contradicts(others), `seed ${seed}, ${model}, without ${left.at}`).toBe(false);
      }
    }
  }
  for (const model of WEAKER) expect(seen.get(model) ?? 0, model).toBeGreaterThan(10);
});

function isBroken(
  kept: readonly Operation[],
  { sources }: Relations,
  model: (typeof WEAKER)[number],
): boolean {
  const found = relationsOf(historyOfOnly(new Set(kept), sources));
  if (found.kind !== 'known') throw new Error('values are unique');
  const { contradiction } = contradictionOf(found, model, BOUND);
  return contradiction !== null;
}
