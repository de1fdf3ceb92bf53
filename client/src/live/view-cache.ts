import type { World } from '#shared/engine/api.ts';
import type { NodeId } from '#shared/sim/operation.ts';
import { NO_KEY, type ReplicaView } from '#shared/sim/protocol.ts';

/**
 * Makes `world.view` read each node once until the world changes. The picture, the narrative and the
 * console's advice all ask for every node's view. Whatever changes the world must do so inside `whileChanging`.
 */
export class ViewCache {
  /** Views with all keys, and with none. Those of a single key are cheap. */
  readonly #views = new Map([undefined, NO_KEY].map((key) => [key, new Map<NodeId, ReplicaView>()]));
  #isChanging = false;

  constructor(world: World) {
    const readView = world.view.bind(world);
    world.view = (node, onlyKey) => {
      const views = this.#isChanging ? undefined : this.#views.get(onlyKey);
      const view = views?.get(node) ?? readView(node, onlyKey);
      views?.set(node, view);
      return view;
    };
  }

  /** The engine reads views too, in the middle of a change. */
  whileChanging(change: () => void): void {
    for (const views of this.#views.values()) views.clear();
    this.#isChanging = true;
    change();
    this.#isChanging = false;
  }
}
