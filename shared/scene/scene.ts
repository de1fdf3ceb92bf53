import type { Simulation } from '../engine/api.ts';
import { condense } from './condense.ts';
import type { Note, Scene, SceneOptions } from './model.ts';
import { SceneNetwork } from './network.ts';
import { sceneNode } from './nodes.ts';
import type { Overlay } from './overlay.ts';
import { requestsOf } from './requests.ts';
import { Subject } from './subject.ts';
import type { View } from './view.ts';
import { accounts } from './views/accounts.ts';
import { availability } from './views/availability.ts';
import { clocks } from './views/clocks.ts';
import { copies } from './views/copies.ts';
import { latency } from './views/latency.ts';
import { lease } from './views/lease.ts';
import { locks } from './views/locks.ts';
import { log } from './views/log.ts';
import { quorum } from './views/quorum.ts';
import { replies } from './views/replies.ts';
import { seats } from './views/seats.ts';
import { siblings } from './views/siblings.ts';
import { votes } from './views/votes.ts';
import { sceneWords as words } from './words.ts';

export type { Scene, SceneOptions };

/** In a larger cluster, nodes that look alike are drawn as one. */
const NODES_MAX = 9;
const REQUESTS_PER_BUNDLE = 2;

const OVERLAYS: Readonly<Record<View['kind'], (subject: Subject) => Overlay>> = {
  copies,
  quorum,
  clocks,
  siblings,
  lease,
  locks,
  log,
  replies,
  availability,
  latency,
  seats,
  accounts,
  votes,
};

/** The scene for a cluster's current state. Does not change the simulation. */
export function sceneOf(simulation: Simulation, options: SceneOptions): Scene {
  const subject = new Subject(simulation, options);
  const overlay = OVERLAYS[options.view?.kind ?? defaultView(simulation)](subject);
  const network = new SceneNetwork(subject);
  const inView = (overlay.blocks ?? network.namedBlocks())
    .map(({ name, nodes }) => ({ name, nodes: nodes.filter((node) => subject.nodes.has(node)) }))
    .filter(({ nodes }) => nodes.length > 0);
  const { blocks, rest } = network.split(inView);
  const requests = requestsOf(subject, overlay);
  const unplaced: Note[] = rest.length === 0 ? [] : [{ text: words.unplaced(rest.length), tone: 'plain' }];
  const scene: Scene = {
    groups: blocks.map(({ name, nodes }) => ({
      name,
      label: name === null ? null : (subject.storyName(name) ?? words.group(name)),
      nodes: nodes.map((node) => sceneNode(subject, overlay, node, requests.get(node) ?? [])),
      meter: overlay.group?.(nodes) ?? null,
    })),
    links: network.links(blocks),
    summary: [...(overlay.summary ?? []), ...network.notes(blocks), ...unplaced],
    meter: overlay.meter ?? null,
    versions: overlay.versions ?? null,
  };
  return blocks.flatMap(({ nodes }) => nodes).length > NODES_MAX
    ? condense(scene, REQUESTS_PER_BUNDLE)
    : scene;
}

/** The view that says most about a system and its workload. */
export function defaultView({ plan: { system, workload } }: Pick<Simulation, 'plan'>): View['kind'] {
  if (system.id === 'lease' || workload.id === 'lock') return 'lease';
  if (system.id === 'box-office' && workload.id === 'seats') return 'seats';
  if (system.id === 'two-phase-commit') return 'locks';
  if (system.id === 'last-write-wins' && workload.id === 'key-value') return 'clocks';
  if (['vector-clock', 'couchdb'].includes(system.id)) return 'siblings';
  if (system.id === 'single-copy') return 'replies';
  return ['majority', 'any'].includes(system.family) || system.id === 'quorum' ? 'quorum' : 'copies';
}
