import { BOARDS } from '#shared/boards/boards.ts';
import { boardOf } from '#shared/boards/setups.ts';
import type { Command, Entry } from '#shared/engine/command.ts';
import { isLessonRef } from '#shared/teaching/progress/cluster-progress.ts';
import type { Cluster } from '#server/clusters/cluster.ts';
import type { ResumedRecording } from '#server/clusters/opening.ts';
import { describeError } from '#server/monitoring/log.ts';
import type { Cues } from './actions/cues.ts';
import type { InstructorActions } from './actions/instructor-actions.ts';
import type { PressLog } from './actions/press-log.ts';
import type { ScreenSessions } from './actions/screen-sessions.ts';
import type { SlideActions } from './actions/slide-actions.ts';
import type { StudentActions } from './actions/student-actions.ts';
import type { StudentSessions } from './actions/student-sessions.ts';
import type { CurrentAct } from './acts/current-act.ts';
import type { SeatedCluster } from './acts/seated-cluster.ts';
import type { ClassroomDeps } from './classroom-deps.ts';
import { createActions, createCore, createTeaching, createViews } from './components.ts';
import type { Actions, ClassroomListener, Core, Teaching, Views } from './components.ts';
import type { StoredClassroom } from './state/stored-classroom.ts';
import type { ClassChallenge } from './teaching/class-challenge.ts';
import type { ClassPages } from './teaching/pdf/class-pages.ts';
import { isBoardRef } from './teaching/round/board.ts';
import type { Consoles } from './views/consoles.ts';

/** Commands that students should notice at once. A lesson's own go out with the rest of its step. */
const URGENT: ReadonlySet<Command['kind']> = new Set(['hold', 'pace', 'end', 'group', 'move', 'heal']);

/** A board's request changes no view: phones, consoles and walls all compute its outcome themselves. */
function changesViews({ command, ref }: Entry): boolean {
  return command.kind !== 'horizon' && !isBoardRef(ref ?? '');
}

/** One live class. It passes events between its components and closes them; sockets and routes call them directly. */
export class Classroom {
  readonly id: string;
  readonly code: string;
  readonly stored: StoredClassroom;
  readonly act: CurrentAct;
  readonly consoles: Consoles;
  readonly challenge: ClassChallenge;
  readonly pages: ClassPages;
  readonly presses: PressLog;
  readonly screenSessions: ScreenSessions;
  readonly studentSessions: StudentSessions;
  readonly studentActions: StudentActions;
  readonly instructorActions: InstructorActions;
  readonly cues: Cues;
  readonly slideActions: SlideActions;
  readonly #core: Core;
  readonly #teaching: Teaching;
  readonly #views: Views;
  readonly #actions: Actions;
  readonly #closed = new AbortController();

  /** `opened`: the clusters of the current act, in order. */
  constructor(stored: StoredClassroom, opened: readonly ResumedRecording[], deps: ClassroomDeps) {
    this.id = stored.id;
    this.code = stored.code;
    this.stored = stored;

    this.#core = createCore(stored, opened, deps, this.#createListener());
    this.act = this.#core.act;
    this.consoles = this.#core.consoles;

    this.#teaching = createTeaching(this.#core);
    this.challenge = this.#teaching.challenge;
    this.pages = this.#teaching.pages;

    this.#views = createViews(this.#core, this.#teaching);
    this.presses = this.#views.presses;
    this.screenSessions = this.#views.screenSessions;
    if (this.act.failed === null) this.#teaching.activities.resume();

    this.#actions = createActions(this.#core, this.#teaching, this.#views);
    this.studentSessions = this.#actions.studentSessions;
    this.studentActions = this.#actions.studentActions;
    this.instructorActions = this.#actions.instructorActions;
    this.cues = this.#actions.cues;
    this.slideActions = this.#actions.slideActions;
    stored.onChange(() => this.#onStoredChange());
    if (this.act.failed !== null) this.#core.errorRecovery.start();
    this.#resumeLookingBack();
  }

  /** Aborted when the class ends or is unloaded. */
  get closed(): AbortSignal {
    return this.#closed.signal;
  }

  /** Resolves when no act is about to begin. */
  async settled(): Promise<void> {
    while (this.#core.acts.isChanging) await this.#core.acts.settled();
  }

  /** Flushes everything and closes the recordings. A lesson resumes when the class is reopened. */
  async close(): Promise<void> {
    this.#core.errorRecovery.close();
    await this.settled();
    this.consoles.close();
    this.#stopBackgroundWork();
    try {
      await this.act.close();
    } finally {
      await this.stored.close();
    }
  }

  #createListener(): ClassroomListener {
    return {
      clusters: {
        isAttended: () => this.#isAttended(),
        decisionLimitMs: () => this.stored.decisionLimit.ms,
        applied: (seated, entries) => this.#onApplied(seated, entries),
        healthChanged: () => this.#onHealthChanged(),
        ended: () => this.#onClusterEnded(),
        ticked: (seated, now) => this.#onTick(seated, now),
      },
      acts: {
        instructorPace: () => this.#teaching.lessons.driver?.players[0]?.progress?.pace ?? null,
        // A run that has stopped with an error decides nothing more.
        beforeStart: () => (this.act.failed === null ? this.#teaching.guide.settle() : Promise.resolve()),
        onStart: (opened) => this.#onActStarted(opened),
        onGrow: (opened) => this.#onClusterAdded(opened),
      },
      onChange: () => this.#views.screens.classChanged(),
      onLessonProgress: (cluster) => this.#onLessonProgress(cluster),
      onPress: () => this.#views.screens.publishRevision(),
    };
  }

  #resumeLookingBack(): void {
    if (this.stored.sequence.lookingAt === null) return;
    const { earlierScreen, screens } = this.#views;
    earlierScreen.prepare().then(
      () => screens.classChanged(),
      (error: unknown) => this.#core.log.warn(describeError(error), 'failed to show an earlier result'),
    );
  }

  #isAttended(): boolean {
    return this.#core.screenConnections.size > 0 || this.act.clusters.some(({ connected }) => connected > 0);
  }

  #onHealthChanged(): void {
    if (this.act.failed === null) this.#views.screens.publishAll();
    else this.#core.errorRecovery.start();
  }

  #onStoredChange(): void {
    this.#actions.meetings.noteGoals();
    this.pages.dropUnwanted();
    this.#views.screens.classChanged();
  }

  /** Called once the new act is stored. */
  #onActStarted(opened: readonly ResumedRecording[]): void {
    this.act.replace(opened);
    this.#teaching.activities.resume();
    this.screenSessions.setWallClusters([]);
    this.#views.screens.publishAll();
  }

  #onClusterAdded(opened: ResumedRecording): void {
    this.#teaching.activities.clusterAdded(this.act.add(opened));
  }

  #onApplied(seated: SeatedCluster, entries: readonly Entry[]): void {
    this.#teaching.activities.applied(seated.cluster, entries);
    if (entries.some(changesViews)) this.#views.screens.clusterChanged(seated);
    const urgent = entries.filter(({ command }) => URGENT.has(command.kind));
    if (urgent.some(({ ref }) => !isLessonRef(ref))) this.#views.screens.publishCluster(seated);
    else if (urgent.length > 0) this.#views.screens.publishSoon(seated);
  }

  #onLessonProgress({ id }: Cluster): void {
    const seated = this.act.find(id);
    if (seated !== null) this.#views.screens.publishSoon(seated);
  }

  #onTick(seated: SeatedCluster, now: number): void {
    const { cluster } = seated;
    this.#teaching.activities.tick(cluster, now);
    if (cluster.decisions?.takeUpdate() === true) this.#views.screens.publishSoon(seated);
    const { lesson, setup } = this.stored.history.current;
    const sendsFates =
      lesson === null && !BOARDS[boardOf(setup, [cluster.sequencer.simulation.header])].isGuided;
    if (sendsFates && this.#views.fateNotices.refresh(cluster, now))
      this.#views.screens.clusterChanged(seated);
    this.#views.screens.tick(seated, now);
  }

  /** The class ends with its last cluster. Until then, students of an ended cluster still see their node. */
  #onClusterEnded(): void {
    if (!this.act.ended) return;
    this.#stopBackgroundWork();
    this.#views.screens.publishAll();
    for (const { seats } of this.act.clusters)
      seats.notify(({ connection }) => connection.disconnectWith('ended'));
    this.act.conclude();
  }

  #stopBackgroundWork(): void {
    this.#closed.abort();
    this.#core.jobs.cancel();
    this.#actions.attendance.stop();
    this.#teaching.activities.stop();
    this.pages.clear();
  }
}
