import { isAboutNode, type OperationRecord } from '#shared/sim/operation.ts';
import { runScript } from '#shared/simulate/run.ts';
import type { Script } from '#shared/simulate/script.ts';
import { clientOf, type Answer, type RequestStep } from './measurement.ts';

/** The answers that the simulator's clients got to a script. */
export type SimulatedRun = {
  /** The answer to a step; null if nothing came back before the end. Each step is asked for once, in their order. */
  readonly answerTo: (step: RequestStep) => Answer | null;
  /** The node that led when the first step came; null: none did, or the system has no leader. */
  readonly leader: string | null;
};

export function simulate(script: Script): SimulatedRun {
  const { world } = runScript(script);
  const untold = [...world.operations];
  const answerTo = (step: RequestStep): Answer | null => {
    // Found by order, not by time: what stood still with its node was invoked later than it was asked.
    const place = untold.findIndex((operation) => isOf(operation, step));
    const operation = place < 0 ? undefined : untold.splice(place, 1)[0];
    return operation === undefined ? null : answerOf(operation, step);
  };
  return { answerTo, leader: leaderOf(script, world.leaders) };
}

/** The node that led when the first step of a script came. */
function leaderOf(
  { steps, until }: Script,
  leaders: readonly { readonly at: number; readonly node: string }[],
): string | null {
  const first = Math.min(until, ...steps.map(({ at }) => at));
  return leaders.findLast(({ at }) => at < first)?.node ?? null;
}

function isOf(operation: OperationRecord, step: RequestStep): boolean {
  const key = 'key' in step ? step.key : step.node;
  const value = 'value' in step ? (step.value ?? null) : null;
  return (
    operation.kind === step.do &&
    operation.key === key &&
    operation.value === value &&
    (operation.node === clientOf(step) || isAboutNode(step.do))
  );
}

function answerOf(
  { class: outcome, returned, result, error }: OperationRecord,
  step: RequestStep,
): Answer | null {
  if (returned === null) return null;
  const took = returned - step.at;
  if (outcome !== 'ok') return { ok: false, took, error };
  const status = result?.status === undefined ? {} : { status: result.status };
  if (step.do === 'cas') return { ok: true, took, ...status, applied: result?.applied === true };
  if (step.do !== 'read') return { ok: true, took, ...status };
  return {
    ok: true,
    took,
    ...status,
    value: result?.value ?? null,
    conflicts: result?.conflicts?.length ?? 0,
  };
}
