/** The consistency levels (db/ConsistencyLevel.java). With one data centre, LOCAL_ and EACH_ change no quorum size. */
export const CONSISTENCY_LEVELS = [
  'ANY',
  'ONE',
  'TWO',
  'THREE',
  'QUORUM',
  'ALL',
  'LOCAL_ONE',
  'LOCAL_QUORUM',
  'EACH_QUORUM',
  'SERIAL',
  'LOCAL_SERIAL',
] as const;
export type Consistency = (typeof CONSISTENCY_LEVELS)[number];

/** How many replicas a level waits for. */
export function blockFor(consistency: Consistency, replicationFactor: number): number {
  switch (consistency) {
    case 'ANY':
    case 'ONE':
    case 'LOCAL_ONE':
      return 1;
    case 'TWO':
      return 2;
    case 'THREE':
      return 3;
    case 'QUORUM':
    case 'LOCAL_QUORUM':
    case 'EACH_QUORUM':
    case 'SERIAL':
    case 'LOCAL_SERIAL':
      return quorumOf(replicationFactor);
    case 'ALL':
      return replicationFactor;
  }
}

export function quorumOf(replicationFactor: number): number {
  return Math.floor(replicationFactor / 2) + 1;
}

/** True for the levels that use Paxos: those of lightweight transactions and serial reads. */
export function isSerial(consistency: Consistency): boolean {
  return consistency === 'SERIAL' || consistency === 'LOCAL_SERIAL';
}
