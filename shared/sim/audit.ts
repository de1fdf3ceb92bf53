import { assert } from '../base/assert.ts';
import { digest } from '../base/digest.ts';
import type { NodeState } from './node.ts';
import type { StepEnvironment, Effects, Input, Protocol, Shape } from './protocol.ts';

let every = 0;

/**
 * Lets the kernel look at the disk itself at one input in `inputs` of each node; 0, as at first, at none. A replica that
 * changes its disk and does not say so would tell others what a real crash makes untrue. The kernel's crash leaves the
 * change, so nothing else would show it. A look costs more than most steps: tests ask for it, classes do not.
 */
export function auditDisks(inputs: number): void {
  every = inputs;
}

/** One step of a node's replica, audited if it is its turn. */
export function step(
  protocol: Protocol,
  node: NodeState,
  input: Input<Shape>,
  env: StepEnvironment,
): Effects<Shape> {
  if (every === 0 || node.inputs % every !== 0) return protocol.step(node.replica, input, env);
  const before = digest(protocol.durable(node.replica));
  const effects = protocol.step(node.replica, input, env);
  const isSame = effects.saves || digest(protocol.durable(node.replica)) === before;
  assert(isSame, `${node.id}: the durable state changed without a save (${input.kind})`);
  return effects;
}
