import { demand, ProgramEnded, readOne, refusal, update, wholeNumber, type Program } from './program.ts';
import type { Programs } from './application.ts';
import { claim } from './claim.ts';

/** The money under a key that nobody has written yet. */
export const OPENING_BALANCE = 100;
export const OPENING_STOCK = 10;

/** Counts up by one, or by `value`. */
const increment: Program = function* ({ key, value }, storeOf) {
  const by = wholeNumber(value, 1);
  if (storeOf(key).kinds.includes('increment')) {
    const result = yield* demand({ kind: 'increment', key, value: by });
    return { class: 'ok', result };
  }
  const count = yield* update(key, storeOf, (before) => wholeNumber(before, 0) + by);
  return { class: 'ok', result: { value: count } };
};

/** A like is an increment by one: where that is a read and a write, likes given at the same time are lost. */
const like: Program = function* ({ key, options }, storeOf) {
  return yield* increment({ kind: 'increment', key, ...(options === undefined ? {} : { options }) }, storeOf);
};

/** A post or message joins the list under its key, or the set where the store has no lists. */
const say: Program = function* ({ key, value = null }, storeOf) {
  const result = yield* demand({
    kind: storeOf(key).kinds.includes('append') ? 'append' : 'add',
    key,
    value,
  });
  return { class: 'ok', result };
};

/**
 * Takes money from one account and gives it to another. Without a transaction these are two changes: what goes wrong
 * between them leaves the money nowhere, and nobody can tell.
 */
const transfer: Program = function* ({ key, to = key, value }, storeOf) {
  const amount = wholeNumber(value, 0);
  if (to === key) return refusal('the two accounts are the same');
  if (amount <= 0) return refusal(`${amount} is not an amount of money`);
  yield* update(key, storeOf, (before) => {
    const balance = wholeNumber(before, OPENING_BALANCE);
    if (balance < amount) throw new ProgramEnded(refusal(`insufficient funds: ${key} has ${balance}`));
    return balance - amount;
  });
  try {
    yield* update(to, storeOf, (before) => wholeNumber(before, OPENING_BALANCE) + amount);
  } catch (error) {
    if (!(error instanceof ProgramEnded) || error.outcome.class === 'ok') throw error;
    return { class: 'info', error: `taken from ${key}, not given to ${to}: ${error.outcome.error}` };
  }
  return { class: 'ok', result: { value: amount } };
};

/** Takes a seat that is free. Without compare-and-set two people can find the same seat free. */
const reserve: Program = function* ({ key, value = 'somebody' }, storeOf) {
  const holder = yield* claim(key, value, storeOf(key));
  return holder === null ? { class: 'ok', result: { value } } : refusal(`taken by ${String(holder)}`);
};

/** Takes so many out of a stock; never more than there are, by what it has read. */
const checkout: Program = function* ({ key, value }, storeOf) {
  const count = wholeNumber(value, 1);
  if (count <= 0) return refusal(`${count} is not a number of items`);
  const left = yield* update(key, storeOf, (before) => {
    const stock = wholeNumber(before, OPENING_STOCK);
    if (stock < count) throw new ProgramEnded(refusal(`sold out: ${stock} left`));
    return stock - count;
  });
  return { class: 'ok', result: { value: left } };
};

/** Takes a lock by writing one's name where nobody's is. */
const lock: Program = function* ({ key, value = 'somebody' }, storeOf) {
  const holder = yield* claim(key, value, storeOf(key));
  return holder === null ? { class: 'ok', result: { value } } : refusal(`held by ${String(holder)}`);
};

const unlock: Program = function* ({ key }) {
  const result = yield* demand({ kind: 'delete', key });
  return { class: 'ok', result };
};

/** Where nobody is told of changes, an application looks. */
const watch: Program = function* ({ key }) {
  return { class: 'ok', result: { value: yield* readOne(key) } };
};

/** Programs for the operations that stores do not have. */
export const programs: Programs = {
  increment,
  like,
  post: say,
  send: say,
  transfer,
  reserve,
  checkout,
  lock,
  unlock,
  watch,
};
