import {
  describeAction,
  describeRequest,
  type Schedule,
  type ScheduledAction,
} from '#shared/challenges/schedule.ts';
import type { SceneNode } from '#shared/scene/model.ts';
import type { Recording } from '#shared/recording/recording.ts';
import { Replay } from '#shared/recording/replay.ts';
import { sceneOf, type Scene } from '#shared/scene/scene.ts';
import { Trace } from '#shared/scene/message-sequence/trace.ts';
import type { OperationRecord } from '#shared/sim/operation.ts';
import { t } from './messages.ts';

/** Reads that are sent within this time of each other share a picture. Virtual milliseconds. */
const READS_TOGETHER_MS = 500;

/** Some steps of a run, and the picture of what followed until the next one. */
export type Chapter = { readonly at: number; readonly caption: string; readonly scene: Scene };

export type PlayedRun = {
  readonly chapters: readonly Chapter[];
  readonly operations: readonly OperationRecord[];
  /** The requested keys, if the program shows none of them. */
  readonly unshownKeys: readonly string[];
};

/** A request to show one step, or with null to play them all. It takes effect whenever `ref` changes. */
export type Seek = { readonly step: number | null; readonly ref: string };

type Group = [ScheduledAction, ...ScheduledAction[]];

/** Replays a program's recording, and draws it step by step. Throws ReplayError. */
export function playRun(schedule: Schedule, recording: Recording): PlayedRun {
  const replay = new Replay(recording);
  const trace = Trace.attach(replay.simulation);
  const groups = groupSteps(schedule.steps.filter(({ at }) => at <= replay.end));
  const keys = [
    ...new Set(schedule.steps.flatMap((step) => (step.kind === 'request' ? [step.operation.key] : []))),
  ];
  const view = { kind: 'copies' as const, ...(keys.length > 0 ? { keys } : {}) };
  const showsCopies = recording.entries.some(
    ({ command }) => command.kind === 'emit' && command.output.copies?.some(({ key }) => keys.includes(key)),
  );
  const chapters = groups.map((group, index): Chapter => {
    const [{ at }] = group;
    const next = groups[index + 1]?.[0].at;
    const simulation = replay.play(next === undefined ? replay.end : next - 1);
    const options = { view, since: at, focus: [], labels: {}, requests: [], planned: [] };
    const scene = withoutLoopback(sceneOf(simulation, options, trace));
    return {
      at,
      caption: captionOf(group) + lastWriteNote(group, simulation.world.operations),
      scene: showsCopies ? scene : withoutValues(scene),
    };
  });
  return { chapters, operations: replay.simulation.world.operations, unshownKeys: showsCopies ? [] : keys };
}

/** Programs often send to their own node. Such a message has no arrow, and its label would cover the card. */
function withoutLoopback({ story, ...scene }: Scene): Scene {
  if (story === undefined) return scene;
  const steps = story.steps.filter((step) => step.kind !== 'message' || step.from !== step.to);
  return { ...scene, story: { ...story, steps } };
}

/** A card would say "empty" for a node whose values are merely unknown. */
function withoutValues({ story, ...scene }: Scene): Scene {
  const clear = <T extends { readonly nodes: readonly SceneNode[] }>(part: T): T => ({
    ...part,
    nodes: part.nodes.map((node) => ({ ...node, holdings: [] })),
  });
  const still = { ...scene, groups: scene.groups.map(clear) };
  return story === undefined
    ? still
    : { ...still, story: { ...story, keyframes: story.keyframes.map(clear) } };
}

function groupSteps(steps: readonly ScheduledAction[]): Group[] {
  const groups: Group[] = [];
  for (const step of steps) {
    const group = groups.at(-1);
    const last = group?.at(-1);
    const follows =
      last !== undefined &&
      (last.at === step.at || (isRead(last) && isRead(step) && step.at - last.at <= READS_TOGETHER_MS));
    if (follows) group?.push(step);
    else groups.push([step]);
  }
  return groups;
}

function isRead(step: ScheduledAction): boolean {
  return step.kind === 'request' && step.operation.kind === 'read';
}

/** Values are unordered, so a picture of reads does not show which is the latest. */
function lastWriteNote(group: Group, operations: readonly OperationRecord[]): string {
  const [first] = group;
  if (first.kind !== 'request' || !group.every(isRead)) return '';
  const write = operations
    .filter(
      ({ kind, key, returned }) =>
        kind === 'write' && key === first.operation.key && (returned ?? Infinity) < first.at,
    )
    .sort((a, b) => (a.returned ?? 0) - (b.returned ?? 0))
    .findLast((operation) => operation.class === 'ok');
  return write === undefined ? '' : ` ${t('lastWrite', { key: write.key, value: String(write.value) })}`;
}

function captionOf(group: Group): string {
  const requests = group.flatMap((step) => (step.kind === 'request' ? [step] : []));
  const [kind, ...others] = new Set(requests.map(({ operation }) => describeRequest(operation)));
  if (group.length > 1 && requests.length === group.length && kind !== undefined && others.length === 0)
    return t('clientsSend', { nodes: requests.map(({ node }) => node).join(', '), request: kind });
  const steps = group.map(describeAction).join('; ');
  // A node's name keeps its lower case.
  return `${steps.replace(/^(?!n\d)./, (first) => first.toUpperCase())}.`;
}
