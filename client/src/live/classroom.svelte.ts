import type { BoardId, RoundBoardId, SetupId } from '#shared/boards/boards.ts';
import { canvasSetupOf } from '#shared/boards/canvas/setups.ts';
import type { Plot } from '#shared/challenges/class/round.ts';
import type { Phase } from '#shared/round/phases.ts';
import type { RoundSteps } from '#shared/round/steps.ts';
import { NO_WHAT_IFS, type WhatIfOffer } from '#shared/round/what-ifs.ts';
import { foregroundOf, pollOf, type ActivityViews, type Foreground } from '#shared/teaching/foreground.ts';
import type { PresenterNotes, Slide } from '#shared/teaching/slide.ts';
import type { TextScope } from '#shared/text/scope.ts';
import type { CanvasView } from '#shared/wire/canvas.ts';
import type { ActClusterSummary } from '#shared/wire/classroom.ts';
import type { ServerPayload } from '#shared/wire/events.ts';
import type { CaseView } from '#shared/wire/quiz.ts';
import type { PastStep } from '#shared/wire/round-steps.ts';
import type { RoundView } from '#shared/wire/round.ts';
import type { SlowMotionView } from '#shared/wire/slow-motion.ts';
import type { Connection } from '#client/src/net/connection.ts';
import { inOwnLanguage } from '#client/src/net/guide-question.svelte.ts';
import { onQuestion } from '#client/src/net/on-question.ts';
import type { QuestionView } from '#client/src/text/questions.ts';
import type { MergeView } from '#shared/wire/merge.ts';
import type { LiveCluster } from './live-cluster.svelte.ts';
import { progressOf, type RoundProgress } from './round-progress.ts';

/** The server that owns the class, and the previous owner if it changed while this page was open. */
type Owner = { readonly name: string; readonly killable: boolean; readonly before: string | null };

/** Classroom-wide state, beyond the one cluster that this screen replays: clusters, acts and waiting students. */
export class ClassroomState {
  /** Null until the server sends one. */
  summary: ServerPayload<'classroom'> | null = $state.raw(null);
  #receivedQuestion: QuestionView | null = $state.raw(null);
  /** The current question. */
  readonly question = $derived(this.#receivedQuestion && inOwnLanguage(this.#receivedQuestion));
  /** The practice case on the screens. */
  shownCase: CaseView | null = $state.raw(null);
  /** The lesson's slide; null without a lesson. */
  slide: Slide | null = $state.raw(null);
  /** Sent to consoles only. */
  notes: PresenterNotes | null = $state.raw(null);
  /** Null unless the class is doing a programming challenge. */
  challengePlot: Plot | null = $state.raw(null);
  /** Null until the class has ended. */
  ending: ServerPayload<'ending'> | null = $state.raw(null);
  /** The teacher's choice for the wall and console: null without one, and undefined until the server has said. */
  language: string | null | undefined = $state();
  /** The current lesson's languages, and the teacher's latest choice of one. Only consoles are told. */
  lessonLanguages: ServerPayload<'lesson-languages'> = $state.raw({ offered: [], chosen: null });
  /** Null where there is only one server. */
  owner: Owner | null = $state.raw(null);
  /** Who has been given extra time, and who could be. Only consoles are told. */
  extraTime: ServerPayload<'extra-time'>['students'] = $state.raw([]);
  /** Answered questions that have no marks yet. Only consoles are told. */
  addressChange: ServerPayload<'address-change'>['change'] = $state.raw(null);
  #deciding: ServerPayload<'deciding'> | null = $state.raw(null);
  /** Sent to consoles only; null unless this act has decisions by hand. */
  readonly deciding: ServerPayload<'deciding'> | null = $derived(
    this.#deciding?.act === this.summary?.act ? this.#deciding : null,
  );
  #merge: ServerPayload<'merge'> | null = $state.raw(null);
  readonly merge: MergeView | null = $derived(
    this.#merge?.act === this.summary?.act ? (this.#merge?.merge ?? null) : null,
  );
  #canvas: ServerPayload<'canvas'> | null = $state.raw(null);
  /** Null unless the act is free play on the canvas. */
  readonly canvas: CanvasView | null = $derived(
    this.#canvas?.act === this.summary?.act ? (this.#canvas?.canvas ?? null) : null,
  );
  #round: ServerPayload<'round'> | null = $state.raw(null);
  /** Null in a lesson and on the canvas. */
  readonly round: RoundView | null = $derived(
    this.#round?.act === this.summary?.act ? (this.#round?.round ?? null) : null,
  );
  #slowMotion: ServerPayload<'slow-motion'> | null = $state.raw(null);
  /** Null unless a round with requests is revealed. */
  readonly slowMotion: SlowMotionView | null = $derived(
    this.#slowMotion?.act === this.summary?.act ? (this.#slowMotion?.slowMotion ?? null) : null,
  );
  #steps: ServerPayload<'steps'> | null = $state.raw(null);
  /** The round's named steps. Null in a lesson and in the lobby. */
  readonly steps: RoundSteps | null = $derived(
    this.#steps?.act === this.summary?.act ? (this.#steps?.steps ?? null) : null,
  );
  #whatIfs: ServerPayload<'what-ifs'> | null = $state.raw(null);
  readonly whatIfs: WhatIfOffer = $derived(
    this.#whatIfs?.act === this.summary?.act ? (this.#whatIfs ?? NO_WHAT_IFS) : NO_WHAT_IFS,
  );
  /** Code that serves every board reads this, not `canvas` or `round`. Null in a lesson. */
  readonly progress: RoundProgress | null = $derived(progressOf(this.round, this.canvas));
  /** Outside a lesson, the board that the class plays. */
  readonly roundMode: BoardId = $derived(this.progress?.board ?? 'plain');
  readonly phase: Phase | null = $derived(this.progress?.phase ?? null);
  /** The ready set-up that every cluster plays, if any. */
  readonly setup: SetupId | null = $derived.by(() => {
    const [first = null, ...others] = this.summary?.clusters.map(canvasSetupOf) ?? [];
    const named = this.progress?.setup;
    return named ?? (others.every((other) => other === first) ? (first?.id ?? null) : null);
  });

  readonly skipsMotion: boolean = $derived(this.summary?.skipsMotion === true);

  /** The lesson's language, or English for a challenge. Null while the class's own language applies. */
  readonly textScope: TextScope | null = $derived.by(() => {
    if (this.summary?.ended === true) return null;
    return this.challengePlot === null ? (this.slide?.lesson ?? null) : {};
  });

  /** Whether the act has more than one cluster. */
  readonly isMany: boolean = $derived((this.summary?.clusters.length ?? 1) > 1);
  /** The clusters for the wall: those that the instructor has chosen, or all. */
  readonly onWall: readonly ActClusterSummary[] = $derived.by(() => {
    const { clusters = [], wall = [] } = this.summary ?? {};
    const chosen = clusters.filter(({ id }) => wall.includes(id));
    return chosen.length > 0 ? chosen : clusters;
  });

  /** A question of the teacher's own. The lesson's questions follow its slides instead. */
  readonly poll: QuestionView | null = $derived(pollOf(this.question, this.slide));

  protected get activities(): ActivityViews {
    const { question, slide, merge, challengePlot, summary } = this;
    return {
      question,
      lesson: summary?.ended === true ? null : slide,
      merge,
      hasChallenge: challengePlot !== null,
      hasCase: this.shownCase !== null,
      ownPolls: this.progress?.votes,
      round: this.progress,
    };
  }

  /** A state that stays as the class was at the end of an earlier step. It has only the cluster of that step. */
  frozenAt({ view, question, header }: PastStep): ClassroomState {
    const frozen = new ClassroomState();
    const { summary } = this;
    if (summary === null) return frozen;
    const { act } = summary;
    const clusters = summary.clusters.slice(0, 1).map((cluster) => ({ ...cluster, id: header.id }));
    frozen.summary = { ...summary, clusters, wall: [], looksAt: header.id };
    frozen.#receivedQuestion = question;
    frozen.#steps = this.#steps;
    frozen.#whatIfs = this.#whatIfs;
    if ('canvas' in view) frozen.#canvas = { act, ...view };
    else frozen.#round = { act, ...view };
    return frozen;
  }

  /** A state that has only an earlier question or case on its screens. */
  static frozenWith(question: QuestionView | null, shownCase: CaseView | null): ClassroomState {
    const frozen = new ClassroomState();
    frozen.#receivedQuestion = question;
    frozen.shownCase = shownCase;
    return frozen;
  }

  /** Null unless the class plays this board. */
  roundOn<B extends RoundBoardId>(board: B): RoundView<B> | null {
    return this.round?.board === board ? (this.round as RoundView<B>) : null;
  }

  /** What the class sees on the wall, or on a console that stands in for it. `isBeneathPoll`: what it would see without the question. */
  wallForeground(
    { pastView, situation }: Pick<LiveCluster, 'pastView' | 'situation'>,
    isBeneathPoll = false,
  ): Foreground {
    const isPartitioned = (situation?.zones.length ?? 0) > 1;
    const activities = isBeneathPoll
      ? { ...this.activities, question: null, hasCase: false }
      : this.activities;
    return foregroundOf(activities, { role: 'screen', isLookingBack: pastView !== null, isPartitioned });
  }

  /** Subscribes to the connection's classroom events. Returns a function that unsubscribes. */
  listen(connection: Pick<Connection, 'on'>): () => void {
    const stops = [
      connection.on('classroom', (summary) => (this.summary = summary)),
      connection.on('owner', ({ name, killable }) => {
        if (name !== this.owner?.name) this.owner = { name, killable, before: this.owner?.name ?? null };
      }),
      connection.on('language', ({ language }) => (this.language = language)),
      connection.on('lesson-languages', (languages) => (this.lessonLanguages = languages)),
      connection.on('extra-time', ({ students }) => (this.extraTime = students)),
      connection.on('address-change', ({ change }) => (this.addressChange = change)),
      connection.on('deciding', (deciding) => (this.#deciding = deciding)),
      connection.on('challenge-plot', ({ plot }) => (this.challengePlot = plot)),
      connection.on('case', (payload) => (this.shownCase = payload.case)),
      connection.on('merge', (merge) => (this.#merge = merge)),
      connection.on('canvas', (canvas) => (this.#canvas = canvas)),
      connection.on('round', (round) => (this.#round = round)),
      connection.on('steps', (steps) => (this.#steps = steps)),
      connection.on('what-ifs', (whatIfs) => (this.#whatIfs = whatIfs)),
      connection.on('slow-motion', (slowMotion) => (this.#slowMotion = slowMotion)),
      connection.on('ending', (ending) => (this.ending = ending)),
      onQuestion(connection, (question) => (this.#receivedQuestion = question)),
      connection.on('slide', ({ slide, notes }) => {
        this.slide = slide;
        this.notes = notes;
      }),
    ];
    return () => stops.forEach((stop) => stop());
  }
}
