import { SvelteMap } from 'svelte/reactivity';
import type { Answer } from '#shared/boards/canvas/strokes.ts';
import type { NodeId } from '#shared/sim/operation.ts';

/** Long enough to look up from a phone. Real milliseconds. */
const FLASH_MS = 900;
/** A flash may last this much longer, to end in a frame that is drawn anyway. */
const GRACE_MS = 100;

/** The nodes whose stroke has just been answered. */
export class NodeFlashes {
  readonly answers = new SvelteMap<NodeId, Answer>();
  readonly #endsAt = new Map<NodeId, number>();

  /** Call in every frame, with the answers since the last one. */
  update(answered: readonly { readonly node: NodeId; readonly answer: Answer }[], realNow: number): void {
    for (const { node, answer } of answered) {
      this.answers.set(node, answer);
      // Keeps the map in the order in which flashes end.
      this.#endsAt.delete(node);
      this.#endsAt.set(node, realNow + FLASH_MS);
    }
    const [firstEnd = Infinity] = this.#endsAt.values();
    if (answered.length === 0 && realNow < firstEnd + GRACE_MS) return;
    for (const [node, endsAt] of this.#endsAt) {
      if (endsAt > realNow) break;
      this.answers.delete(node);
      this.#endsAt.delete(node);
    }
  }

  clear(): void {
    this.answers.clear();
    this.#endsAt.clear();
  }
}
