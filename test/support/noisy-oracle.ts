/*
 * What a student who understands the three set-ups would answer, given only what clients saw. This file imports
 * nothing, so that it cannot share a mistake with the product.
 */

type ObservedRequest = { isWrite: boolean; sentAt: number; /** Before the heal. */ isOk: boolean };
type ObservedSide = { name: string; size: number; requests: ObservedRequest[] };
export type ObservedPartition = { setup: 'quorum-loss' | 'split-brain' | 'merge'; sides: ObservedSide[] };

/** `choice` is null if nobody can fairly be marked. `why` is a part of the explanation. */
export type Expectation = { choice: string | null; why: string | RegExp };

const writesOn = ({ requests }: ObservedSide) => requests.filter(({ isWrite }) => isWrite);

export function whoCanWrite({ setup, sides }: ObservedPartition): Expectation {
  const idle = sides.filter((side) => writesOn(side).length === 0).map(({ name }) => name);
  if (idle.length > 0) return { choice: null, why: `Nobody on ${idle.join(' or ')} wrote` };
  if (setup !== 'quorum-loss') return { choice: 'Those on both sides', why: 'without asking any other' };
  const [minority, majority] = sides.toSorted((a, b) => a.size - b.size);
  if (writesOn(minority).some(({ isOk }) => isOk)) throw new Error('a minority confirmed a write');
  if (!writesOn(majority).some(({ isOk }) => isOk))
    return { choice: null, why: new RegExp(`^${majority.name} .* yet`) };
  return {
    choice: `Only those on ${majority.name}`,
    why: `${majority.name} has ${majority.size} of ${majority.size + minority.size} nodes, a majority.`,
  };
}

export function whatHealDoes({ setup, sides }: ObservedPartition): Expectation {
  if (setup === 'merge') return { choice: 'More than one version is kept', why: 'vector clock' };
  if (setup === 'quorum-loss') {
    const [majority] = sides.toSorted((a, b) => b.size - a.size);
    return {
      choice: 'Only one side confirmed writes, and the other catches up',
      why: `Only ${majority.name} confirmed`,
    };
  }
  const [a, b] = sides.map((side) => writesOn(side).at(-1).sentAt);
  const winner = a === b ? '' : ` ${sides[a > b ? 0 : 1].name}’s version won`;
  return {
    choice: 'One side overwrites what the other confirmed',
    why: `the later timestamp wins. At the heal,${winner}`,
  };
}

export function countSucceeded({ sides }: ObservedPartition): number {
  return sides.flatMap(({ requests }) => requests).filter(({ isOk }) => isOk).length;
}

/** The kinds of confirmed write that a set-up can lose. A later colour only replaces, and a union only undoes removals. */
export const LOSABLE = { 'quorum-loss': [], 'split-brain': [], merge: ['remove'] };

type CartEdit = { id: string; kind: string; value: unknown; invoked: number };

/** The removals that were certainly lost: nobody added the item then or later, and yet every cart has it. */
export function undoneRemovals(edits: readonly CartEdit[], carts: readonly unknown[][]): string[] {
  return edits
    .filter(({ kind, value }) => kind === 'remove' && carts.every((cart) => cart.includes(value)))
    .filter(
      ({ value, invoked }) =>
        !edits.some((other) => other.kind === 'add' && other.value === value && other.invoked >= invoked),
    )
    .map(({ id }) => id);
}
