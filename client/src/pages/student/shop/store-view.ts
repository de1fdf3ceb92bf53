import { FEATURES, type Choice, type Design } from '#shared/boards/shop/design.ts';
import { storeView } from '#shared/boards/shop/trip.ts';
import { systemFor } from '#shared/systems/system.ts';
import { nodeWorkOf, SILENCE_MS } from '../node/node-work.ts';
import type { OwnNodeView } from '../node/own-node-view.ts';
import { roleOf, type Role } from '../node/role.ts';

/** A node runs a replica of each store, with a role of its own. This shows one of them as if it were the whole node. */
export class StoreViewer {
  #role: Role | null = null;
  #roleSince = 0;

  viewOf(nodeView: OwnNodeView, choice: Choice): OwnNodeView {
    const node = {
      ...nodeView,
      system: systemFor(nodeView.system, `${choice}/`),
      view: storeView(nodeView.view, choice),
    };
    const role = roleOf(node);
    if (role !== this.#role) [this.#role, this.#roleSince] = [role, node.now - SILENCE_MS];
    return { ...node, work: nodeWorkOf(node, this.#roleSince, SILENCE_MS) };
  }
}

export function usesStore(design: Design, choice: Choice): boolean {
  return FEATURES.some((feature) => design[feature] === choice);
}

/** The store that the band and the card are about. Only the CP store can stop, so it comes first if the shop uses it. */
export function shownStoreOf(design: Design): Choice {
  return usesStore(design, 'cp') ? 'cp' : 'ap';
}
