import { canonical } from '../base/json.ts';
import type { Note, Scene, SceneNode, SceneRequest } from './model.ts';
import { sceneWords as words } from './words.ts';

/** Up to this many nodes are named; more are counted. */
const NAMES_MAX = 3;
const CARDS_MAX = 8;

/**
 * A picture with less in it, for a large cluster or a small box: nodes of a group that look alike are drawn as one, with
 * at most `requestsMax` requests under it.
 */
export function condense(scene: Scene, requestsMax: number): Scene {
  const cardsMax = Math.max(2, Math.floor(CARDS_MAX / scene.groups.length));
  const groups = scene.groups.map((group) => {
    const bundles = bundlesOf(group.nodes).map((nodes) => merge(nodes, requestsMax));
    if (bundles.length <= Math.max(cardsMax, NAMES_MAX)) return { ...group, nodes: bundles };
    const kept = [...bundles].sort((a, b) => weightOf(b) - weightOf(a)).slice(0, cardsMax - 1);
    const rest = merge(
      bundles.filter((bundle) => !kept.includes(bundle)),
      requestsMax,
    );
    const mixed: SceneNode = {
      ...rest,
      status: 'up',
      role: null,
      isLeader: false,
      holdings: [],
      log: [],
      notes: [{ text: words.mixed, tone: 'plain' }],
      meter: null,
    };
    return { ...group, nodes: [...bundles.filter((bundle) => kept.includes(bundle)), mixed] };
  });
  return { ...scene, groups };
}

/** The picture for a small box, such as one of two runs side by side: the copies, and the requests that matter most. */
export function miniature(scene: Scene): Scene {
  const { groups } = condense(scene, 1);
  const all = groups.flatMap(({ nodes }) => nodes.flatMap(({ requests }) => requests));
  const notable = all.filter((request) => importanceOf(request) > 0);
  const shown = notable.length > 0 ? notable : all;
  const trim = (node: SceneNode): SceneNode => ({
    ...node,
    holdings: node.holdings.map((holding) => ({ ...holding, was: null })),
    notes: withoutDetail(node.notes),
    requests: node.requests
      .filter((request) => shown.includes(request))
      .map((request) => ({
        ...request,
        order: null,
        notes: [],
        meter: request.meter?.kind === 'bar' ? request.meter : null,
      })),
  });
  return {
    groups: groups.map((group) => {
      const nodes = group.nodes.map(trim);
      return { ...group, nodes: nodes.every(isBlank) ? nodes : nodes.filter((node) => !isBlank(node)) };
    }),
    links: scene.links,
    summary: withoutDetail(scene.summary),
    meter: scene.meter?.kind === 'bar' ? scene.meter : null,
    versions: scene.versions,
  };
}

export function hasRequests({ groups }: Scene): boolean {
  return groups.some(({ nodes }) => nodes.some(({ requests }) => requests.length > 0));
}

/** It has nothing to show but its name. */
function isBlank({ role, holdings, log, notes, meter, requests }: SceneNode): boolean {
  return (
    role === null &&
    meter === null &&
    [holdings.flatMap(({ values }) => values), log, notes, requests].every(({ length }) => length === 0)
  );
}

function withoutDetail(notes: readonly Note[]): Note[] {
  return notes.filter(({ isDetail }) => isDetail !== true);
}

function bundlesOf(nodes: readonly SceneNode[]): SceneNode[][] {
  const bundles = new Map<string, SceneNode[]>();
  for (const node of nodes) {
    const { status, role, holdings, log, notes, meter } = node;
    const held = holdings.map(({ key, values }) => ({ key, values }));
    const look = canonical({ status, role, held, log, notes, meter });
    const bundle = bundles.get(look) ?? [];
    bundle.push(node);
    bundles.set(look, bundle);
  }
  return [...bundles.values()];
}

function weightOf({ ids, isLeader, isFocused }: SceneNode): number {
  return isLeader || isFocused ? Number.MAX_SAFE_INTEGER : ids.length;
}

function merge(nodes: readonly SceneNode[], requestsMax: number): SceneNode {
  const ids = nodes.flatMap((node) => node.ids);
  const isNamed = ids.length <= NAMES_MAX || nodes.length === 1;
  const requests = nodes.flatMap((node) => node.requests).sort((a, b) => (a.order ?? 0) - (b.order ?? 0));
  return {
    ...(nodes[0] as SceneNode),
    ids,
    label: isNamed ? nodes.map(({ label }) => label).join(', ') : words.nodes(ids.length),
    isFocused: nodes.some(({ isFocused }) => isFocused),
    requests: mostImportant(requests, requestsMax),
  };
}

function mostImportant(requests: readonly SceneRequest[], count: number): SceneRequest[] {
  const kept = [...requests].sort((a, b) => importanceOf(a) - importanceOf(b)).slice(-count);
  return requests.filter((request) => kept.includes(request));
}

/** Which requests give way first where there is no room for all: the lowest. */
export function importanceOf({ fate, anomaly, isRead }: SceneRequest): number {
  const surprise = anomaly !== null || fate === 'planned' ? 4 : fate === 'ok' ? 0 : 2;
  return surprise + (isRead ? 0 : 1);
}
