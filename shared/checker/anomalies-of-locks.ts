import type { Anomaly } from './anomaly.ts';
import { byClient, hasReturned, type Operation } from './history.ts';
import { pastTense, nameOf, seconds } from './phrases.ts';

/**
 * Finds clients that definitely held a lock at the same time. `part` is the operations on that lock. A client is
 * certain to hold it only from the return of its acquire to the call of its next release, so those intervals are
 * compared. An `out` of false means that the request was refused.
 */
export function twoHolders(part: readonly Operation[]): Anomaly[] {
  const holds = [...byClient(part).values()].flatMap((own) => {
    const releases = own.filter(({ kind, out }) => kind === 'release' && out !== false);
    return own.flatMap((acquire) => {
      if (acquire.kind !== 'acquire' || acquire.out === false || !hasReturned(acquire)) return [];
      const release = releases.find(({ call }) => call >= acquire.ret);
      return [{ acquire, from: acquire.ret, until: release?.call ?? Infinity }];
    });
  });
  holds.sort((a, b) => a.from - b.from);
  return holds.flatMap(({ acquire, from }, index): Anomaly[] => {
    const other = holds
      .slice(0, index)
      .find((hold) => hold.until > from && hold.acquire.client !== acquire.client);
    if (other === undefined) return [];
    const story = `${pastTense(acquire)}, while ${nameOf(other.acquire)} had held it since ${seconds(other.from, acquire)}.`;
    return [{ kind: 'two lock holders', operations: [other.acquire, acquire], story }];
  });
}
