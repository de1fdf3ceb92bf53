import { SvelteMap } from 'svelte/reactivity';
import type { Answer } from '../../../../../shared/canvas/strokes.ts';
import type { NodeId } from '../../../../../shared/sim/operation.ts';

/** Long enough to look up from a phone. Real milliseconds. */
const FLASH_MS = 900;

/** The nodes whose stroke has just been answered. */
export class NodeFlashes {
  readonly answers = new SvelteMap<NodeId, Answer>();
  readonly #endsAt = new Map<NodeId, number>();

  /** Call in every frame, with the answers since the last one. */
  update(answered: readonly { readonly node: NodeId; readonly answer: Answer }[], realNow: number): void {
    for (const { node, answer } of answered) {
      this.answers.set(node, answer);
      this.#endsAt.set(node, realNow + FLASH_MS);
    }
    for (const [node, endsAt] of this.#endsAt) {
      if (endsAt > realNow) continue;
      this.answers.delete(node);
      this.#endsAt.delete(node);
    }
  }

  clear(): void {
    this.answers.clear();
    this.#endsAt.clear();
  }
}
