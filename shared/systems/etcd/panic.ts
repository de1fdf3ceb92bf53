/**
 * Thrown when a member's disk contradicts its peers. Only a lost disk or a student's wrong decision can cause that.
 * etcd exits with the same message: a member that lost its log must be replaced, not restarted.
 */
export class Panic extends Error {
  override readonly name = 'Panic';
}

/** Panics in the format of etcd-io/raft's log.go. */
export function panic(reason: string): never {
  throw new Panic(`panic: ${reason}`);
}
