import { OUTCOME_MARKS, outcomeOf, type OutcomeClass } from '../../../../shared/describe/outcome.ts';
import { outcomeLabel } from '../../../../shared/describe/outcome-words.ts';
import { requestLabel, returnsValue } from '../../../../shared/describe/request-words.ts';
import { valuesText } from '../../../../shared/describe/values.ts';
import {
  isAdministration,
  type NodeId,
  type OperationKind,
  type OperationRecord,
} from '../../../../shared/sim/operation.ts';
import type { NodeValues } from '../../diagrams/stage/cluster/node-values.ts';
import { wallWords as words } from './words.ts';

/** A request and its outcome, as a line on a side's card. */
export type RequestLine = {
  readonly node: NodeId;
  readonly label: string;
  readonly mark: OutcomeClass | 'lost' | 'replaced';
  readonly outcome: string;
  /** How long it has waited, in whole virtual seconds; null if it has ended or has only just begun. */
  readonly seconds: number | null;
};

export type RequestContext = {
  readonly operations: readonly OperationRecord[];
  /** Virtual time. */
  readonly now: number;
  /** IDs of acknowledged writes that no replica has any more. */
  readonly lost: ReadonlySet<string>;
  /** Nodes where a person sits. */
  readonly people: ReadonlySet<NodeId>;
  readonly nodeValues: NodeValues;
};

/** Only this many of the latest operations are searched. */
const LOOK_BACK = 400;
/** A healthy cluster answers within this time, so shorter waits are not shown. */
const WAIT_MIN_MS = 1000;
const OVERWRITING: readonly OperationKind[] = ['write', 'reserve'];

/** The latest request of each node. People come before bots, and pending or lost requests before others. */
export function requestLinesOf(
  context: RequestContext,
  nodes: readonly NodeId[],
  limit: number,
): RequestLine[] {
  const { operations, lost, people } = context;
  const here = new Set(nodes);
  const latest = new Map<NodeId, { record: OperationRecord; place: number }>();
  for (let i = operations.length - 1; i >= Math.max(0, operations.length - LOOK_BACK); i--) {
    const record = operations[i];
    if (record === undefined || !here.has(record.node) || isAdministration(record.kind)) continue;
    const known = latest.get(record.node);
    const isWorse =
      known !== undefined &&
      lost.has(record.id) &&
      !lost.has(known.record.id) &&
      known.record.returned !== null;
    if (known === undefined || isWorse) latest.set(record.node, { record, place: i });
  }
  const weigh = ({ record, place }: { record: OperationRecord; place: number }): number =>
    place +
    (people.has(record.node) ? 4 : 0) * LOOK_BACK +
    (record.returned === null || lost.has(record.id) ? 2 * LOOK_BACK : 0);
  return [...latest.values()]
    .sort((a, b) => weigh(b) - weigh(a))
    .slice(0, limit)
    .map(({ record }) => lineOf(record, context));
}

function lineOf(record: OperationRecord, { now, lost, nodeValues }: RequestContext): RequestLine {
  const outcome = outcomeOf(record, now);
  const isWaiting = outcome.kind === 'pending' && outcome.waitedMs >= WAIT_MIN_MS;
  const line: RequestLine = {
    node: record.node,
    label: requestLabel(record),
    mark: OUTCOME_MARKS[outcome.kind],
    outcome: outcomeLabel(outcome),
    seconds: isWaiting ? Math.floor(outcome.waitedMs / 1000) : null,
  };
  if (outcome.kind !== 'ok') return line;
  if (lost.has(record.id)) return { ...line, mark: 'lost', outcome: words.lost };
  if (isReplaced(record, nodeValues)) return { ...line, mark: 'replaced', outcome: words.replaced };
  return returnsValue(record.kind) ? { ...line, outcome: valuesText(outcome.values) } : line;
}

/** True if a later write has overwritten the value on every node. */
function isReplaced({ kind, key, value }: OperationRecord, { at }: NodeValues): boolean {
  if (!OVERWRITING.includes(kind) || value === null) return false;
  const current = [...at.values()].flatMap((shown) => shown.get(key) ?? []);
  return current.length > 0 && !current.some(({ text }) => text === String(value));
}
