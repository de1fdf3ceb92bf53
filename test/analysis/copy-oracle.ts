import { keySnapshots, storageViews } from '#shared/engine/key-snapshot.ts';

/*
 * Reads every copy of one key before every input of every node, and afterwards judges the key's writes by the manual's
 * definitions. It shares only the reading of copies with the product. Whole values must be unique, so that a value
 * names its write.
 */

const isConfirmed = (write) => write.class === 'ok' && write.result?.applied !== false;
const mayHaveApplied = (write) => write.class !== 'fail' && write.result?.applied !== false;
const precedes = (first, second) => isConfirmed(first) && first.returned < second.invoked;
const isEdit = ({ kind }) => kind === 'add' || kind === 'remove';

export class CopyOracle {
  #simulation;
  #key;
  /** A look for each change of the copies or of the history. */
  #looks = [];
  #lastBasis = '';
  #lastAt = -1;

  constructor(simulation, key) {
    this.#simulation = simulation;
    this.#key = key;
    simulation.world.onInput = () => this.look();
  }

  /** `isAtRequest`: a write is about to be sent. */
  look(isAtRequest = false) {
    const { operations } = this.#simulation.world;
    const snapshot = keySnapshots(this.#simulation, storageViews(this.#simulation, this.#key))(this.#key);
    const values = snapshot.copies.flatMap((copy) => copy.values);
    const mayBeAbsent = snapshot.mayBeAbsent || values.length === 0;
    const confirmed = operations.filter(isConfirmed);
    const basis = JSON.stringify([
      values,
      mayBeAbsent,
      snapshot.isComplete,
      operations.length,
      confirmed.length,
    ]);
    // A look comes before an input, so the first of each millisecond sees a state that has lasted.
    const hasLasted = snapshot.at > this.#lastAt;
    this.#lastAt = snapshot.at;
    if (basis === this.#lastBasis && !isAtRequest) {
      this.#looks.at(-1).hasLasted ||= hasLasted;
      return;
    }
    this.#lastBasis = basis;
    this.#looks.push({
      at: snapshot.at,
      isAtRequest,
      hasLasted,
      values: structuredClone(values),
      copies: snapshot.copies.map((copy) => [...copy.values]),
      // Only hints have no version.
      unhinted: snapshot.copies.flatMap((copy) => (copy.version === '' ? [] : [...copy.values])),
      mayBeAbsent,
      isComplete: snapshot.isComplete,
      sent: operations.length,
      confirmed: new Set(confirmed.map(({ id }) => id)),
    });
  }

  /** The values in each different copy at the last look. */
  get copies() {
    return this.#looks.at(-1).copies;
  }

  /** Null if a fate agrees with the copies. */
  objectionTo(write, fate) {
    const followers = [...this.#simulation.world.operations.entries()].filter(
      ([, other]) =>
        other !== write &&
        mayHaveApplied(other) &&
        !precedes(other, write) &&
        (!isEdit(write) || (other.value === write.value && other.kind !== write.kind)),
    );
    const sightings = this.#looks.map((look) => ({
      ...sightingOf(write, look, followers),
      // An item, or an empty copy, can come and go between requests while the copies exchange their data.
      counts: write.kind === 'write' ? look.hasLasted : look.isAtRequest,
    }));
    const last = sightings.at(-1);
    switch (fate) {
      case 'lost':
        return sightings.some(({ isDue, mayBeLost }) => isDue && mayBeLost) ? null : 'it never vanished';
      case 'replaced': {
        // A value can return, from a message or from a hidden sibling. An item only returns by another request, and so
        // may an empty copy.
        const isBack = ({ isStored, hasFollower }) => isStored && (write.kind === 'write' || !hasFollower);
        const from = isEdit(write) ? 0 : sightings.findLastIndex(isBack) + 1;
        const gone = sightings
          .slice(from)
          .find(({ at, counts, isDue, isStored }) => counts && isDue && !isStored && at > write.returned);
        if (gone?.mayBeUndone === false) return `it was lost at ${gone.at}, before anything undid it`;
        return sightings.some(({ mayBeUndone }) => mayBeUndone) ? null : 'nothing undid it';
      }
      case 'kept':
      case 'conflicting':
        return last.isStored || !last.isComplete ? null : 'no copy has it';
      default:
        return null;
    }
  }
}

/** `followers`: the writes that a single copy could have applied afterwards to undo it, each with its position. */
function sightingOf(write, look, followers) {
  const { at, isComplete } = look;
  const someFollower = (test) => followers.some(([position, other]) => position < look.sent && test(other));
  const isStored = isStoredIn(look, write);
  const common = { at, isComplete, isStored, isDue: isComplete && look.confirmed.has(write.id) };
  if (isEdit(write)) {
    const mayBeUndone = someFollower(() => true);
    return { ...common, mayBeUndone, mayBeLost: !isStored && !mayBeUndone };
  }
  // Views show no tombstones, and the replicas may refuse a hint. So neither proves that a write was not lost.
  // On CouchDB, a delete undoes one revision and leaves the others.
  const isSurelyStored = ({ kind, value }) => kind === 'write' && look.unhinted.includes(value);
  return {
    ...common,
    hasFollower: someFollower(() => true),
    mayBeUndone: someFollower((other) => other.kind === 'delete' || isStoredIn(look, other)),
    mayBeLost: !isSurelyStored(write) && !someFollower(isSurelyStored),
  };
}

function isStoredIn({ values, mayBeAbsent }, { kind, value }) {
  const hasItem = (set) => [set].flat().includes(value);
  switch (kind) {
    case 'add':
      return values.some(hasItem);
    case 'remove':
      return mayBeAbsent || !values.every(hasItem);
    case 'delete':
      return mayBeAbsent;
    default:
      return values.includes(value);
  }
}
