import { BOARDS } from '#shared/boards/boards.ts';
import { boardOf } from '#shared/boards/setups.ts';
import type { Command, Entry } from '#shared/engine/command.ts';
import { isLessonRef } from '#shared/teaching/progress/cluster-progress.ts';
import type { Cluster } from '#server/clusters/cluster.ts';
import type { ResumedRecording } from '#server/clusters/opening.ts';
import type { Jobs } from '#server/jobs/pool.ts';
import { Cues } from './actions/cues.ts';
import { InstructorActions } from './actions/instructor-actions.ts';
import { PressLog } from './actions/press-log.ts';
import { ScreenSessions } from './actions/screen-sessions.ts';
import { StudentActions } from './actions/student-actions.ts';
import { StudentSessions } from './actions/student-sessions.ts';
import { Activities } from './activities/activities.ts';
import { Acts } from './acts/acts.ts';
import { AddressWatch } from './acts/address-watch.ts';
import { Attendance } from './acts/attendance.ts';
import { CurrentAct } from './acts/current-act.ts';
import { JoinService } from './acts/join-service.ts';
import { MeetingRecorder } from './acts/meeting-recorder.ts';
import { Participation } from './acts/participation.ts';
import type { SeatedCluster } from './acts/seated-cluster.ts';
import { Tallies } from './acts/tallies.ts';
import type { ClassroomDeps } from './classroom-deps.ts';
import type { StoredClassroom } from './state/stored-classroom.ts';
import { ClassChallenge } from './teaching/class-challenge.ts';
import { Goals } from './teaching/goals.ts';
import { Grader } from './teaching/grader.ts';
import { GuideQuestions } from './teaching/guide-questions.ts';
import { LessonControl } from './teaching/lesson-control.ts';
import { Polls } from './teaching/polls.ts';
import { Quizzes } from './teaching/quiz/quizzes.ts';
import { isBoardRef } from './teaching/round/board.ts';
import { currentRounds } from './teaching/round/current-rounds.ts';
import { LookBack } from './teaching/round/look-back.ts';
import { WhatIfs } from './teaching/round/what-ifs.ts';
import { SlowMotions } from './teaching/slow-motion/slow-motions.ts';
import { Consoles } from './views/consoles.ts';
import { FateNotices } from './views/fate-notices.ts';
import { ScreenConnections } from './views/screen-connections.ts';
import { Screens } from './views/screens.ts';
import type { ViewSources } from './views/snapshot.ts';
import { Merges } from './teaching/merges.ts';

/** Commands that students should notice at once. A lesson's own go out with the rest of its step. */
const URGENT: ReadonlySet<Command['kind']> = new Set(['hold', 'pace', 'end', 'group', 'move', 'heal']);

/** A board's request changes no view: phones, consoles and walls all compute its outcome themselves. */
function changesViews({ command, ref }: Entry): boolean {
  return command.kind !== 'horizon' && !isBoardRef(ref ?? '');
}

/** One live class. It creates its components, passes events between them and closes them; sockets and routes call them directly. */
export class Classroom {
  readonly id: string;
  readonly code: string;
  readonly stored: StoredClassroom;
  readonly act: CurrentAct;
  readonly studentSessions: StudentSessions;
  readonly studentActions: StudentActions;
  readonly screenSessions: ScreenSessions;
  readonly instructorActions: InstructorActions;
  readonly cues: Cues;
  readonly presses: PressLog;
  readonly challenge: ClassChallenge;
  readonly consoles: Consoles;
  readonly #deps: ClassroomDeps;
  readonly #screenConnections = new ScreenConnections();
  readonly #closed = new AbortController();
  readonly #jobs: Jobs;
  readonly #acts: Acts;
  readonly #joinService: JoinService;
  readonly #attendance: Attendance;
  readonly #addressWatch: AddressWatch;
  readonly #lessons: LessonControl;
  readonly #activities: Activities;
  readonly #fateNotices: FateNotices;
  readonly #tallies: Tallies;
  readonly #screens: Screens;

  /** `opened`: the clusters of the current act, in order. */
  constructor(stored: StoredClassroom, opened: readonly ResumedRecording[], deps: ClassroomDeps) {
    const { clock, store, log, library, pool, nodesMax, killServer } = deps;
    const { id, code, roster, history, questions, lesson: progress } = stored;
    this.id = id;
    this.code = code;
    this.stored = stored;
    this.#deps = deps;
    const addressWatch = new AddressWatch(stored.wall, () => this.#joinUrls());
    this.#addressWatch = addressWatch;
    const seated = (): readonly SeatedCluster[] => this.act.seated;
    const clusters = (): readonly Cluster[] => this.act.clusters;

    const acts = new Acts({
      id,
      roster,
      history,
      store,
      clock,
      nodesMax,
      seated,
      lesson: progress,
      instructorPace: () => this.#lessons.driver?.players[0]?.progress?.pace ?? null,
      beforeStart: () => guide.settle(),
      onStart: (next) => this.#onActStarted(next),
      onGrow: (added) => this.#onClusterAdded(added),
    });
    const joinService = new JoinService(roster, history, acts, seated);
    this.#acts = acts;
    this.#joinService = joinService;

    const newJobs = (): Jobs => pool.jobsFor({ kind: 'class', id });
    this.#jobs = newJobs();
    const grader = new Grader(store, this.#jobs);
    const lessons = new LessonControl({
      progress,
      questions,
      roster,
      history,
      acts,
      clusters,
      library,
      newJobs,
      store,
      clock,
      log,
      onChange: (cluster) => this.#onPlayerChanged(cluster),
      onResult: () => this.#screens.classChanged(),
    });
    const guide = new GuideQuestions({ questions, clusters, grader, clock, log });
    const polls = new Polls({
      questions,
      history,
      clusters,
      clock,
      grader,
      guide,
      lesson: () => lessons.driver,
    });
    this.#lessons = lessons;
    const goals = new Goals({ questions, history, clusters, grader, clock });

    const screenConnections = this.#screenConnections;
    const screens = new Screens(() => this.#viewSources(), screenConnections, clock);
    this.#screens = screens;
    const onChange = (): void => screens.classChanged();
    const meetings = new MeetingRecorder({ stored, clock, isHere: (person) => attendance.isHere(person) });
    stored.onChange(() => {
      meetings.noteGoals();
      onChange();
    });
    const challenge = new ClassChallenge({ stored, jobs: this.#jobs, clock, onChange });
    this.challenge = challenge;
    this.#tallies = new Tallies(roster, clock, { store, jobs: this.#jobs });
    this.#fateNotices = new FateNotices(clock);
    this.consoles = new Consoles(stored.keys, screenConnections, clock);

    const act = new CurrentAct(
      stored,
      opened,
      { ...deps, jobs: newJobs() },
      {
        isAttended: () => screenConnections.size > 0 || clusters().some(({ connected }) => connected > 0),
        decisionLimitMs: () => stored.decisionLimit.ms,
        applied: (seated, entries) => this.#onApplied(seated, entries),
        healthChanged: () => screens.publishAll(),
        ended: () => this.#onClusterEnded(),
        ticked: (seated, now) => this.#onTick(seated, now),
      },
    );
    const screenSessions = new ScreenSessions({ act, screenConnections, consoles: this.consoles, screens });
    this.act = act;
    this.presses = new PressLog({ stored, act, onPress: () => screens.publishRevision() });
    this.screenSessions = screenSessions;
    const merges = new Merges(stored, act);
    const rounds = currentRounds({
      stored,
      act,
      polls,
      guide,
      store,
      jobs: this.#jobs,
      clock,
      log,
      onChange,
    });
    const slowMotions = new SlowMotions({ act, rounds, store, jobs: this.#jobs, clock, log, onChange });
    const lookBack = new LookBack({ stored, act, rounds, store, jobs: this.#jobs, onChange });
    const whatIfs = new WhatIfs({ history, act, acts, rounds, nodesMax });
    const wallClusters = (): readonly string[] => screenSessions.wallClusters;
    const activities = new Activities(
      {
        stored,
        act,
        polls,
        quizzes: new Quizzes({ stored, polls, library, jobs: this.#jobs, onChange }),
        goals,
        guide,
        merges,
        rounds,
        slowMotions,
        lookBack,
        whatIfs,
        challenge,
        lessons,
        wallClusters,
      },
      log,
    );
    this.#activities = activities;
    activities.resume();

    const attendance = new Attendance({ roster, acts, act, joinService, clock, log });
    this.#attendance = attendance;
    this.studentSessions = new StudentSessions({
      act,
      history,
      attendance,
      meetings,
      addressWatch,
      screens,
      nodesMax: nodesMax.classroom,
    });
    this.studentActions = new StudentActions({
      sessions: this.studentSessions,
      lessons,
      polls,
      merges,
      rounds,
      slowMotions,
      roster: stored.roster,
      participation: new Participation(history, clock),
      meetings,
    });
    this.cues = new Cues({
      stored,
      act,
      acts,
      joinService,
      attendance,
      addressWatch,
      nodesMax,
      activities,
      screenSessions,
      screens,
    });
    this.instructorActions = new InstructorActions({
      stored,
      act,
      attendance,
      lessons,
      polls,
      screenSessions,
      screens,
      killServer,
      joinUrls: () => this.#joinUrls(),
    });
  }

  /** Aborted when the class ends or is unloaded. */
  get closed(): AbortSignal {
    return this.#closed.signal;
  }

  /** Flushes everything and closes the recordings. A lesson resumes when the class is reopened. */
  async close(): Promise<void> {
    while (this.#acts.isChanging) await this.#acts.settled();
    this.consoles.close();
    this.#stopBackgroundWork();
    try {
      await this.act.close();
    } finally {
      await this.stored.close();
    }
  }

  /** Called once the new act is stored. */
  #onActStarted(opened: readonly ResumedRecording[]): void {
    this.act.replace(opened);
    this.#activities.resume();
    this.screenSessions.setWallClusters([]);
    this.#screens.publishAll();
  }

  #onClusterAdded(opened: ResumedRecording): void {
    this.#activities.clusterAdded(this.act.add(opened));
  }

  #onApplied(seated: SeatedCluster, entries: readonly Entry[]): void {
    this.#activities.applied(seated.cluster, entries);
    if (entries.some(changesViews)) this.#screens.clusterChanged(seated);
    const urgent = entries.filter(({ command }) => URGENT.has(command.kind));
    if (urgent.some(({ ref }) => !isLessonRef(ref))) this.#screens.publishCluster(seated);
    else if (urgent.length > 0) this.#screens.publishSoon(seated);
  }

  #onPlayerChanged({ id }: Cluster): void {
    const seated = this.act.find(id);
    if (seated !== null) this.#screens.publishSoon(seated);
  }

  #onTick(seated: SeatedCluster, now: number): void {
    const { cluster } = seated;
    this.#activities.tick(cluster, now);
    if (cluster.decisions?.takeUpdate() === true) this.#screens.publishSoon(seated);
    const { lesson, setup } = this.stored.history.current;
    const sendsFates =
      lesson === null && !BOARDS[boardOf(setup, [cluster.sequencer.simulation.header])].isGuided;
    if (sendsFates && this.#fateNotices.refresh(cluster, now)) this.#screens.clusterChanged(seated);
    this.#screens.tick(seated, now);
  }

  /** The class ends with its last cluster. Until then, students of an ended cluster still see their node. */
  #onClusterEnded(): void {
    if (!this.act.ended) return;
    this.#stopBackgroundWork();
    this.#screens.publishAll();
    for (const { seats } of this.act.clusters)
      seats.notify(({ connection }) => connection.disconnectWith('ended'));
    this.act.conclude();
  }

  #stopBackgroundWork(): void {
    this.#closed.abort();
    this.#jobs.cancel();
    this.#attendance.stop();
    this.#activities.stop();
  }

  /** The addresses at which students can join. The instructor's choice comes first if it is still one of them. */
  #joinUrls(): string[] {
    const { joinUrl } = this.stored.wall.current;
    const urls = this.#deps.joinUrls(this.code, this.consoles.openedAt);
    return urls.sort((a, b) => Number(b === joinUrl) - Number(a === joinUrl));
  }

  #viewSources(): ViewSources {
    const name = this.#deps.serverName();
    return {
      stored: this.stored,
      act: this.act,
      activities: this.#activities,
      tallies: this.#tallies,
      fateNotices: this.#fateNotices,
      onWall: this.screenSessions.wallClusters,
      isPodiumShown: this.screenSessions.isPodiumShown,
      isSavedNoticeShown: this.screenSessions.isSavedNoticeShown,
      revision: () => this.presses.revision,
      waiting: () => this.#joinService.waiting,
      joinUrls: () => this.#joinUrls(),
      addressChange: () => this.#addressWatch.change,
      isInstructorHere: () => this.#screenConnections.instructors > 0,
      owner: name === null ? null : { name, killable: this.#deps.killServer !== null },
    };
  }
}
