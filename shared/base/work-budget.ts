/*
 * A deterministic limit on computation. Loops whose length the input does not bound call `chargeBudget`, so the same
 * input runs out at the same point on every machine. A unit is about a microsecond on a laptop. The budget is ambient,
 * because those loops lie many calls deep; that is safe, since all work under a budget is synchronous.
 */

/** `place` names the part of the input that was being processed. */
export class BudgetExceeded extends Error {
  override readonly name = 'BudgetExceeded';
  readonly place: string;

  constructor(place: string) {
    super('the work budget is used up');
    this.place = place;
  }
}

export type PlaceListener = (place: string) => void;

type Budget = { left: number; place: string; readonly onPlace: PlaceListener };

let current: Budget = { left: Infinity, place: '', onPlace: () => undefined };

/** Runs `work` under its own budget, and calls `onPlace` for every `markPlace`. Throws BudgetExceeded. */
export function withBudget<T>(units: number, work: () => T, onPlace = current.onPlace): T {
  const outer = current;
  current = { left: units, place: '', onPlace };
  try {
    return work();
  } finally {
    current = outer;
  }
}

/** Charges the current budget, and throws BudgetExceeded if it is exhausted. Outside `withBudget` there is no limit. */
export function chargeBudget(units: number): void {
  current.left -= units;
  if (current.left < 0) throw new BudgetExceeded(current.place);
}

/** Names the part of the input that the following work is for. */
export function markPlace(place: string): void {
  current.place = place;
  current.onPlace(place);
}
