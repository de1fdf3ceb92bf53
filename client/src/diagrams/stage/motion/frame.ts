import { unbundled } from '#shared/scene/contents.ts';
import type { SceneNode, SceneRequest } from '#shared/scene/model.ts';
import type { MessageSequence } from '#shared/scene/message-sequence/model.ts';
import type { NodeId } from '#shared/sim/operation.ts';
import type { Elements, MessageStep, Trail } from '../elements.ts';
import { eased, IN_FLIGHT_SHARE, isInFlight, progressOf, type Schedule } from './choreograph.ts';

/* What is on the stage at a time. It depends on the scene, the schedule and that time alone. */

/** The last beat that has been reached; Infinity once the sequence is over. */
export function beatAt({ beats, end }: Schedule, time: number): number {
  return time >= end
    ? Infinity
    : Math.max(
        0,
        beats.findLastIndex((reached) => reached <= time),
      );
}

/** In live play, a sequence can gain steps that lie in the past. The cards must not go back there with them. */
export class LiveBeats {
  /** The latest virtual time that the cards have shown. */
  #shownAt = -Infinity;

  /** The beat whose cards to show once `beat` has been reached. */
  next(sequence: MessageSequence | undefined, beat: number): number {
    const times = sequence?.times ?? [];
    const shown = times.findIndex((time, i) => i >= beat && time >= this.#shownAt);
    this.#shownAt = times.at(shown) ?? -Infinity;
    return shown < 0 ? Infinity : shown;
  }
}

/** Each node's card, and which of the elements' networks applies. */
export function stateAt(
  elements: Elements,
  sequence: MessageSequence | undefined,
  beat: number,
): { cards: Map<NodeId, SceneNode>; network: number } {
  const keyframes =
    beat === Infinity ? [] : (sequence?.keyframes ?? []).filter((keyframe) => keyframe.beat <= beat);
  const cards = [...elements.nodes, ...unbundled(keyframes.flatMap(({ nodes }) => nodes))];
  const networks = keyframes.filter(({ network }) => network !== null).length;
  return {
    cards: new Map(cards.map((node) => [node.ids[0] ?? '', node])),
    network: (networks === 0 ? elements.networks.length : networks) - 1,
  };
}

/** Null before it is sent. `waitedMs` is virtual time, and null once its outcome has come. */
export function requestAt(
  { id, timing, fate }: SceneRequest,
  sequence: MessageSequence | undefined,
  schedule: Schedule,
  time: number,
): { waitedMs: number | null } | null {
  if (progressOf(schedule, `request ${id}`, time) === null) return null;
  const beat = beatAt(schedule, time);
  if (sequence === undefined || timing === undefined || beat === Infinity)
    return { waitedMs: fate === 'waiting' ? (timing?.ms ?? 0) : null };
  if (fate !== 'waiting' && progressOf(schedule, `outcome ${id}`, time) === 1) return { waitedMs: null };
  const wait = sequence.steps.find((step) => step.kind === 'wait' && step.start === beat);
  const [from = 0, to = from] = sequence.times.slice(beat);
  const now = from + (to - from) * (wait === undefined ? 0 : (progressOf(schedule, wait.id, time) ?? 0));
  return { waitedMs: Math.min(timing.ms, Math.max(0, now - timing.sentAt)) };
}

/** How far a request's meter is filled while it waits. A copy that counts without a message is the coordinator's own. */
export function acknowledgementsAt(
  { id, meter }: SceneRequest,
  sequence: MessageSequence | undefined,
  schedule: Schedule,
  time: number,
): number {
  const answers = (sequence?.steps ?? [])
    .filter((step) => step.kind === 'message')
    .filter(({ cause, role, fate }) => cause === id && role === 'ack' && fate === 'delivered');
  if (meter?.kind !== 'count' || answers.length === 0) return 0;
  const arrived = answers.filter((answer) => progressOf(schedule, answer.id, time) === 1);
  const [all = 0, counted = 0] = [answers, arrived].map((some) => new Set(some.map(({ from }) => from)).size);
  return Math.min(meter.have, counted + Number(all < meter.have));
}

export type TrailFrame = {
  /** The share of its route that has been drawn. */
  readonly drawn: number;
  /** The last step that has come to its end, unless a later one has gone further. */
  readonly ended: MessageStep | null;
  readonly moving: readonly { readonly step: MessageStep; readonly share: number }[];
};

/** `stop`: the share of the route at which the partition is. */
export function trailAt({ steps }: Trail, stop: number, schedule: Schedule, time: number): TrailFrame {
  const begun = steps.flatMap((step) => {
    const progress = progressOf(schedule, step.id, time);
    if (progress === null) return [];
    const origin = step.isResumed ? stop : (schedule.spans.get(step.id)?.origin ?? 0);
    return [
      { step, isOver: progress === 1, share: origin + (goalOf(step, stop) - origin) * eased(progress) },
    ];
  });
  const drawn = Math.max(0, ...begun.map(({ share }) => share));
  return {
    drawn,
    ended: begun.findLast(({ isOver, share }) => isOver && share >= drawn)?.step ?? null,
    moving: begun.filter(({ isOver }) => !isOver),
  };
}

/** The share of its route that a trail covers in the end. */
export function lengthOf({ steps }: Trail, stop: number): number {
  return Math.max(...steps.map((step) => goalOf(step, stop)));
}

function goalOf(step: MessageStep, stop: number): number {
  if (step.fate === 'delivered') return 1;
  // Its mark must not cover the node.
  if (step.fate === 'node-down') return 0.88;
  return isInFlight(step) ? Math.max(IN_FLIGHT_SHARE, step.isResumed ? stop : 0) : stop;
}
