import type { NodeId } from '../../../shared/sim/operation.ts';
import type { Turn } from '../../../shared/teaching/decision-view.ts';
import { MAIN } from '../../../shared/teaching/scripts.ts';
import type { ServerPayload } from '../../../shared/wire/events.ts';
import type { Cluster } from '../../clusters/cluster.ts';
import type { DecisionGate } from '../../clusters/decision-gate.ts';
import type { StoredClassroom } from '../state/stored-classroom.ts';
import type { LessonDriver } from '../teaching/lesson-driver.ts';
import { message, type Message } from './publisher.ts';

type Stored = Pick<StoredClassroom, 'roster' | 'history' | 'decisionLimit'>;

/** What one student is told about decisions by hand: only what their own node knows, until a round is debriefed. */
export function turnMessages(
  { history, decisionLimit }: Stored,
  driver: LessonDriver | null,
  cluster: Cluster,
  node: NodeId,
): Message[] {
  const { decisions: gate, sequencer } = cluster;
  if (gate === null) return [];
  const act = history.number;
  const open = cluster.ended ? null : gate.openAt(node);
  const turn: Turn = {
    open: open && {
      id: open.id,
      kind: open.kind,
      options: open.options,
      facts: open.facts,
      leftMs: gate.leftMs(node),
    },
    limitMs: decisionLimit.ms,
    isHeld: sequencer.simulation.class.held || sequencer.health.kind !== 'well',
    isWaiting: gate.isWaiting,
    isSittingOut: gate.isSittingOut(node),
    stage: driver === null || cluster.ended ? null : stageOf(driver, cluster),
  };
  // The phone counts down by itself.
  const key = JSON.stringify([act, { ...turn, open: open?.id }]);
  const rounds = driver?.debriefs.ownRounds(cluster, node) ?? [];
  return [
    message('turn', { act, turn }, key),
    message('moves', { rounds }, [act, cluster.id, node, rounds.length].join()),
  ];
}

/** For consoles. Empty in an act without decisions by hand. */
export function decidingMessages(
  { roster, history, decisionLimit }: Stored,
  clusters: readonly Cluster[],
): Message[] {
  if (clusters.every(({ decisions }) => decisions === null)) return [];
  const students = (nodesOf: (gate: DecisionGate) => NodeId[]): ServerPayload<'deciding'>['waitingFor'] =>
    clusters.flatMap(({ id, decisions, ended }) =>
      (decisions === null || ended ? [] : nodesOf(decisions)).flatMap((node) =>
        roster.at(id, node).map((person) => ({ name: roster.nameOf(person) ?? '', node })),
      ),
    );
  return [
    message('deciding', {
      act: history.number,
      seconds: decisionLimit.seconds,
      waitingFor: students(({ awaited }) => awaited),
      sittingOut: students(({ sittingOut }) => sittingOut),
    }),
  ];
}

function stageOf(driver: LessonDriver, { id }: Cluster): Turn['stage'] {
  const slide = driver.plan.slides[driver.position.reached];
  if (slide?.spec.kind === 'debrief' || slide?.spec.kind === 'moment' || slide?.spec.kind === 'plot')
    return 'debrief';
  if (slide?.spec.kind !== 'scene' || slide.run !== MAIN) return null;
  return driver.playerOf(id)?.isDone === true ? 'played' : 'playing';
}
