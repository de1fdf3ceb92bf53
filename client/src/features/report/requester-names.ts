import { lookUp } from '#shared/base/table.ts';
import { isInstructorRef } from '#shared/classroom/requesters.ts';
import type { Entry } from '#shared/engine/command.ts';
import { operationId, type NodeId } from '#shared/sim/operation.ts';

/**
 * The name of the student who sent each operation, by operation id, where that is certain. A recording holds no names,
 * only when seats change hands. So an operation is attributed if its node has had one student, and no other, from then
 * until now. `entries`: all of a recording; `seated`: the names by node at its end.
 */
export function requesterNames(
  entries: readonly Entry[],
  seated: Readonly<Record<NodeId, string>>,
): Record<string, string> {
  const sent = new Map<NodeId, number>();
  // For each node, what has happened since it was last a bot's.
  const tenures = new Map<NodeId, { students: number; operations: string[] }>();
  for (const { command, ref } of entries) {
    if (command.kind === 'seat' && command.by === 'bot') tenures.delete(command.node);
    else if (command.kind === 'seat')
      tenures.set(command.node, { students: (tenures.get(command.node)?.students ?? 0) + 1, operations: [] });
    else if (command.kind === 'operate') {
      const count = (sent.get(command.node) ?? 0) + 1;
      sent.set(command.node, count);
      // Bots send no request ID.
      if (ref !== null && !isInstructorRef(ref))
        tenures.get(command.node)?.operations.push(operationId(command.node, count));
    }
  }
  const names: Record<string, string> = {};
  for (const [node, { students, operations }] of tenures) {
    const name = lookUp(seated, node);
    if (students === 1 && name !== undefined) for (const id of operations) names[id] = name;
  }
  return names;
}
