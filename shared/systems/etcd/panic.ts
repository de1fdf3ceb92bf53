/**
 * The disk contradicts what the others know. Only a lost disk or a wrong move by hand brings that about, and etcd then exits
 * with these words: a member without its log has to be replaced, not restarted.
 */
export class Panic extends Error {
  override readonly name = 'Panic';
}

/** As etcd-io/raft does in log.go. */
export function panic(reason: string): never {
  throw new Panic(`panic: ${reason}`);
}
