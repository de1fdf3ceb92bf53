import type { PresenterNotes, Slide } from '../../../shared/teaching/slide.ts';
import type { ActClusterSummary } from '../../../shared/wire/classroom.ts';
import type { ServerPayload } from '../../../shared/wire/events.ts';
import type { Connection } from '../net/connection.ts';
import type { QuestionView } from '../text/questions.ts';

/** The server that has the class, and the one before it since this page was opened. */
type Owner = { readonly name: string; readonly killable: boolean; readonly before: string | null };

/** What a classroom plays above the one cluster that this screen folds: all its clusters, its acts, and who found no node. */
export class ClassroomState {
  /** As the server told it last; null until it has. An older server never does. */
  summary: ServerPayload<'classroom'> | null = $state.raw(null);
  /** The question that the class is at. */
  question: QuestionView | null = $state.raw(null);
  /** The lesson's slide; null without a lesson. */
  slide: Slide | null = $state.raw(null);
  /** Sent to consoles only. */
  notes: PresenterNotes | null = $state.raw(null);
  /** Null until the class has ended. */
  ending: ServerPayload<'ending'> | null = $state.raw(null);
  /** Null where there is only one server. */
  owner: Owner | null = $state.raw(null);
  #deciding: ServerPayload<'deciding'> | null = $state.raw(null);
  /** Sent to consoles only; null unless this act has decisions by hand. */
  readonly deciding: ServerPayload<'deciding'> | null = $derived(
    this.#deciding?.act === this.summary?.act ? this.#deciding : null,
  );
  /** More than one cluster is played. */
  readonly isMany: boolean = $derived((this.summary?.clusters.length ?? 1) > 1);
  /** The clusters for the wall: those that the instructor has chosen, or all. */
  readonly onWall: readonly ActClusterSummary[] = $derived.by(() => {
    const { clusters = [], wall = [] } = this.summary ?? {};
    const chosen = clusters.filter(({ id }) => wall.includes(id));
    return chosen.length > 0 ? chosen : clusters;
  });

  /** Takes what a connection says. Returns the function that ends it. */
  listen(connection: Pick<Connection, 'on'>): () => void {
    const ends = [
      connection.on('classroom', (summary) => (this.summary = summary)),
      connection.on('owner', ({ name, killable }) => {
        if (name !== this.owner?.name) this.owner = { name, killable, before: this.owner?.name ?? null };
      }),
      connection.on('deciding', (deciding) => (this.#deciding = deciding)),
      connection.on('ending', (ending) => (this.ending = ending)),
      connection.on('question', ({ question }) => (this.question = question)),
      connection.on('slide', ({ slide, notes }) => {
        this.slide = slide;
        this.notes = notes;
      }),
    ];
    return () => ends.forEach((end) => end());
  }
}
