import type { NodeId } from '../../sim/operation.ts';
import { save, send, setTimer } from '../common/turn.ts';
import { Panic } from './panic.ts';
import type { Turn } from './turn.ts';

/** How long a member waits for its peers to say that they know it (ServerConfig.BootstrapTimeoutEffective), ms. */
const BOOTSTRAP_TIMEOUT = 1000;

/**
 * A founding member that starts on an empty disk first asks its peers whether it has run before, and exits if it has
 * (etcdserver, isMemberBootstrapped). It takes no part in Raft until then.
 */
export function beginBootstrap(turn: Turn): void {
  for (const other of turn.state.others) send(turn, other, { kind: 'bootstrap-check' });
  setTimer(turn, 'bootstrap', BOOTSTRAP_TIMEOUT);
}

/** A machine that was removed and added again is a new member, and may start empty. */
export function onBootstrapCheck(turn: Turn, from: NodeId): void {
  const { log, commit } = turn.state;
  const wasRemoved = log.some(
    ({ proposal }) => proposal?.command.kind === 'member-remove' && proposal.command.node === from,
  );
  if (commit > 0 && !wasRemoved) send(turn, from, { kind: 'bootstrapped' });
}

export function onBootstrapped({ state }: Turn): void {
  if (state.isBootstrapping === true) throw new Panic(`member ${state.self} has already been bootstrapped`);
}

export function endBootstrap(turn: Turn): void {
  delete turn.state.isBootstrapping;
  save(turn);
}
