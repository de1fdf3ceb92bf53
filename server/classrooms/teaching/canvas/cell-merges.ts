import { isRunning } from '../../../../shared/analysis/situation.ts';
import { lookUp } from '../../../../shared/base/table.ts';
import { authorOf, cellKey, type Picture } from '../../../../shared/canvas/picture.ts';
import {
  isRepeatConflict,
  type CellConflict,
  type PictureResult,
} from '../../../../shared/canvas/results.ts';
import type { NodeId } from '../../../../shared/sim/operation.ts';
import { mergeRequest } from '../../../../shared/teaching/merge/request.ts';
import type { MergeTask } from '../../../../shared/wire/painting.ts';
import { sleep, type Clock } from '../../../base/clock.ts';
import type { Cluster } from '../../../clusters/cluster.ts';
import { refusal, type RequestResult } from '../../../clusters/recording/request-result.ts';
import type { PersonId } from '../../../clusters/seats/connection.ts';
import { writeMerges } from '../write-merges.ts';

/** Choices for one cell that arrive within this time are written concurrently. Real milliseconds. */
const BATCH_MS = 800;
/** After this long, a cell is also handed to somebody else. Real milliseconds. */
const PATIENCE_MS = 10_000;
/** An automatic merge resolves one in this many cells at a time, so that the class can watch. */
const AUTOMATIC_SHARE = 4;

/** A cell goes to one of its painters, or else to anybody, and then to a second student while some are free. */
const PASSES = [
  { wanted: 1, isPaintersOnly: true },
  { wanted: 1, isPaintersOnly: false },
  { wanted: 2, isPaintersOnly: false },
];

const ALREADY_MERGED = refusal('refused', 'That cell has already been merged.');

/** One conflict, and when each student was asked to merge it. A cell that conflicts again gets a new one. */
type Assignment = { readonly conflict: CellConflict; readonly askedAt: Map<PersonId, number> };
/** `writers`: the node at which each different choice is written. */
type Batch = { readonly writers: Map<string, NodeId>; readonly written: Promise<RequestResult<object>> };

/** Hands a picture's conflicting cells to students. A choice is acknowledged once recorded, so nothing here is stored. */
export class CellMerges {
  readonly #cluster: Cluster;
  readonly #picture: Picture;
  readonly #clock: Clock;
  #assignments = new Map<number, Assignment>();
  readonly #tasks = new Map<PersonId, Assignment>();
  readonly #batches = new Map<number, Batch>();

  constructor(cluster: Cluster, picture: Picture, clock: Clock) {
    this.#cluster = cluster;
    this.#picture = picture;
    this.#clock = clock;
  }

  taskOf(person: PersonId): MergeTask | null {
    const conflict = this.#tasks.get(person)?.conflict;
    return conflict === undefined
      ? null
      : { cell: conflict.cell, versions: conflict.versions, isRepeat: isRepeatConflict(conflict) };
  }

  /** Withdraws the cells that are merged, and gives every free student another. */
  assign({ conflicts }: PictureResult): void {
    this.#assignments = new Map(
      conflicts.map((conflict) => {
        const known = this.#assignments.get(conflict.cell);
        return [
          conflict.cell,
          known?.conflict.merges === conflict.merges ? known : { conflict, askedAt: new Map() },
        ];
      }),
    );
    for (const [person, task] of this.#tasks)
      if (this.#assignments.get(task.conflict.cell) !== task) this.#tasks.delete(person);

    const now = this.#clock.now();
    const free = new Set<PersonId>();
    this.#cluster.seats.notify(({ person, node }) => {
      if (!this.#tasks.has(person) && isRunning(this.#cluster.sequencer.simulation.world, node))
        free.add(person);
    });
    for (const { wanted, isPaintersOnly } of PASSES) {
      for (const assignment of this.#assignments.values()) {
        const { conflict, askedAt } = assignment;
        const active = [...askedAt.values()].filter((at) => now - at < PATIENCE_MS).length;
        // One student settles a repeated conflict, or it might never end.
        if (active >= (conflict.merges > 0 ? 1 : wanted) || this.#batches.has(conflict.cell)) continue;
        const painters = conflict.versions.map((value) => authorOf(value).painter);
        // Neither group should always be asked first.
        if (conflict.cell % 2 === 1) painters.reverse();
        const person = (isPaintersOnly ? painters : [...painters, ...free]).find(
          (one) => free.has(one) && !askedAt.has(one),
        );
        if (person === undefined) continue;
        free.delete(person);
        askedAt.set(person, now);
        this.#tasks.set(person, assignment);
      }
    }
  }

  /** Any open cell is accepted, because a restart reassigns the cells. Throws OutcomeUnknown. */
  async choose(person: PersonId, node: NodeId, cell: number, keep: string): Promise<RequestResult<object>> {
    const assignment = this.#assignments.get(cell);
    if (assignment === undefined) return ALREADY_MERGED;
    const { conflict } = assignment;
    if (!conflict.versions.includes(keep)) return refusal('refused', 'Choose one of the cell’s versions.');
    const { writers, written } = this.#batches.get(cell) ?? this.#startBatch(conflict, person);
    if (!writers.has(keep) && ![...writers.values()].includes(node)) writers.set(keep, node);
    if (!writers.has(keep)) return refusal('refused', 'Your node is already merging that cell.');
    const result = await written;
    if (result.ok && this.#tasks.get(person) === assignment) this.#tasks.delete(person);
    return result;
  }

  /** Gives some of the conflicting cells to whoever painted them first. Throws OutcomeUnknown. */
  async mergeSome({ conflicts, strokes }: PictureResult): Promise<void> {
    const { world } = this.#cluster.sequencer.simulation;
    const node = world.nodes.find((one) => isRunning(world, one));
    if (node === undefined) return;
    const some = conflicts.slice(0, Math.ceil(conflicts.length / AUTOMATIC_SHARE));
    await Promise.all(
      some.map((conflict) => {
        const painted = strokes.flatMap(({ cell, operation }) =>
          cell === conflict.cell ? String(operation.value) : [],
        );
        const keep = painted.find((value) => conflict.versions.includes(value)) ?? conflict.versions[0] ?? '';
        return this.#write(conflict, 'rule', new Map([[keep, node]]));
      }),
    );
  }

  #startBatch(conflict: CellConflict, person: PersonId): Batch {
    const writers = new Map<string, NodeId>();
    const written = sleep(this.#clock, BATCH_MS).then(() => {
      this.#batches.delete(conflict.cell);
      return this.#write(conflict, person, writers);
    });
    this.#batches.set(conflict.cell, { writers, written });
    return { writers, written };
  }

  async #write(
    { cell, versions, merges }: CellConflict,
    author: string,
    writers: Batch['writers'],
  ): Promise<RequestResult<object>> {
    const key = cellKey(this.#picture, cell);
    const { world } = this.#cluster.sequencer.simulation;
    const seesConflict = (node: NodeId): boolean =>
      world.nodes.some(
        (other) =>
          isRunning(world, other) &&
          !world.isCut(node, other) &&
          (lookUp(world.view(other).data, key)?.values.length ?? 0) > 1,
      );
    // A late choice would overwrite a finished merge, and take the cell from its owner once more.
    const timely = [...writers].filter(([, node]) => seesConflict(node));
    if (timely.length === 0) return ALREADY_MERGED;
    return writeMerges(
      this.#cluster,
      `cell-${this.#picture.number}-${cell}-${merges}-${author}`,
      timely.map(([keep, node]) => ({ node, operation: mergeRequest(key, versions, [keep]) })),
    );
  }
}
