import type { PictureResult } from '#shared/boards/canvas/results.ts';
import type { CanvasRound } from '#shared/boards/canvas/round.ts';
import type { Cluster } from '#server/clusters/cluster.ts';
import { senderOf } from '../../../state/own-records.ts';
import type { Student } from '../board.ts';
import { CanvasRounds, type CanvasContext } from './canvas-rounds.ts';
import { ClusterPicture } from './cluster-picture.ts';
import { Comparisons } from './comparisons.ts';
import { DropOut } from './drop-out.ts';
import { CellMerges } from './merge/cell-merges.ts';
import { RegionTasks } from './regions/region-tasks.ts';
import { RoundRecorder } from './round-recorder.ts';
import { RoundReviews } from './round-reviews.ts';

/** The components of one act's canvas, which the board drives and its views read. */
export class CanvasParts {
  readonly context: CanvasContext;
  readonly rounds: CanvasRounds;
  readonly comparisons: Comparisons;
  readonly reviews: RoundReviews;
  readonly dropOut: DropOut;
  readonly merges: CellMerges;
  readonly tasks: RegionTasks;
  readonly recorder: RoundRecorder;
  readonly #pictures = new WeakMap<Cluster, ClusterPicture>();

  constructor(context: CanvasContext) {
    this.context = context;
    this.rounds = new CanvasRounds(context);
    const resultIn = (cluster: Cluster, round: CanvasRound): PictureResult =>
      this.pictureIn(cluster, round).result;
    const deps = { ...context, history: context.stored.history, rounds: this.rounds, resultIn };
    this.comparisons = new Comparisons(deps);
    this.reviews = new RoundReviews(deps);
    this.dropOut = new DropOut(deps);
    this.merges = new CellMerges(deps);
    this.tasks = new RegionTasks(deps);
    this.recorder = new RoundRecorder(deps);
  }

  /** A student under the ID that their strokes in this picture have, which may be that of an earlier phone. */
  asPainter(student: Student, round: CanvasRound): Student {
    const { painters } = this.pictureIn(student.cluster, round);
    const person = senderOf(this.context.stored.roster, student.person, (id) => painters.hasStrokes(id));
    return { ...student, person };
  }

  pictureIn(cluster: Cluster, round: CanvasRound): ClusterPicture {
    const known = this.#pictures.get(cluster);
    if (known?.picture.number === round.picture.number && known.picture.size === round.picture.size)
      return known;
    const created = new ClusterPicture(cluster, round, this.context.clock);
    this.#pictures.set(cluster, created);
    return created;
  }
}
