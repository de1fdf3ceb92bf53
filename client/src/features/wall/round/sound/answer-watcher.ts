import { answerTo, type Answer } from '#shared/boards/canvas/strokes.ts';
import type { World } from '#shared/engine/api.ts';
import type { NodeId } from '#shared/sim/operation.ts';

/** Notices strokes as they are answered, without reading the whole history. */
export class AnswerWatcher {
  readonly #world: Pick<World, 'operations'>;
  #seen: number;
  /** Indexes of the strokes that have no answer yet. */
  #waiting: number[] = [];

  constructor(world: Pick<World, 'operations'>) {
    this.#world = world;
    this.#seen = world.operations.length;
  }

  /** The answers since the last call. */
  take(): { readonly node: NodeId; readonly answer: Answer }[] {
    const { operations } = this.#world;
    for (; this.#seen < operations.length; this.#seen++)
      if (operations[this.#seen]?.kind === 'reserve') this.#waiting.push(this.#seen);
    const answered = this.#waiting.flatMap((index) => {
      const operation = operations[index];
      return operation === undefined || operation.returned === null
        ? []
        : [{ node: operation.node, answer: answerTo(operation) }];
    });
    if (answered.length > 0)
      this.#waiting = this.#waiting.filter((index) => operations[index]?.returned === null);
    return answered;
  }
}
