import type { OperationRequest } from '#shared/sim/operation.ts';
import type { Protocol } from '#shared/sim/protocol.ts';
import { hbase } from '#shared/systems/hbase/hbase.ts';
import { resolveKnobs } from '#shared/systems/system.ts';
import { COMMON_FAULTS, MEMBER_FAULTS } from '../../support/fuzz-faults.ts';
import type { FuzzSubject } from '../../support/fuzz.ts';
import { HBaseInvariants, isStopped } from './hbase-invariants.ts';

/**
 * HBase under faults. Sessions have the shortest timeout that the ensemble grants, so that regions move in a short
 * run.
 */
export const hbaseFuzz: FuzzSubject = {
  protocol: hbase.protocol,
  driver: hbase.driver,
  knobs: resolveKnobs(hbase, { sessionTimeout: 4000, selfAbortAfter: 4000 }, 5),
  sizes: [4, 5, 6],
  faults: COMMON_FAULTS,
  faultsFor: 40_000,
  // Clients have backed off by then, and a silent data node takes a minute to time out.
  recoveryFor: 150_000,
  answersWithin: 25_000,
  operation: randomOperation,
  probe: (node) => ({ kind: 'write', key: 'probe', value: `by ${node}` }),
  invariants: (world) => new HBaseInvariants(world),
};

/** Region servers that are started and stopped gracefully, with a balancer that runs every ten seconds. */
export function hbaseMembersFuzz(protocol: Protocol = hbase.protocol): FuzzSubject {
  return {
    ...hbaseFuzz,
    protocol: balancedOften(protocol),
    sizes: [5, 6],
    spares: 2,
    faults: MEMBER_FAULTS,
    excuses: isStopped,
  };
}

const BALANCER_PERIOD = 10_000;

function balancedOften(protocol: Protocol): Protocol {
  return {
    ...protocol,
    step: (state, input, env) => {
      const { saves, outputs } = protocol.step(state, input, env);
      const often = outputs.map((output) => {
        if (output.kind !== 'set-timer' || output.timer !== 'balancer') return output;
        return { ...output, after: 1 + (output.after % BALANCER_PERIOD) };
      });
      return { saves, outputs: often };
    },
  };
}

/** Each write has its own key, so that every acknowledged write can be checked. */
function randomOperation(random: number, count: number): OperationRequest {
  const letter = 'adgjmpsv'[random % 8] ?? 'a';
  switch ((random >>> 4) % 8) {
    case 0:
      return { kind: 'read', key: `${letter}${count - 5}` };
    case 1:
      return { kind: 'read', key: `${letter}${count - 5}`, options: { timeline: true } };
    case 2:
      return { kind: 'increment', key: `${letter}-count` };
    case 3:
      return { kind: 'add', key: `${letter}-set`, value: `v${count}` };
    default:
      return { kind: 'write', key: `${letter}${count}`, value: `v${count}` };
  }
}
