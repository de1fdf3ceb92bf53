/*
 * Builds a classroom's components in layers: the running clusters, then teaching, then views, then the actions that
 * sockets call. A layer uses only earlier ones. Whatever it must tell a later one goes to the `ClassroomListener`.
 */
import type { Cluster } from '#server/clusters/cluster.ts';
import type { ResumedRecording } from '#server/clusters/opening.ts';
import type { Jobs } from '#server/jobs/pool.ts';
import { Cues } from './actions/cues.ts';
import { InstructorActions } from './actions/instructor-actions.ts';
import { PressLog } from './actions/press-log.ts';
import { ScreenSessions } from './actions/screen-sessions.ts';
import { SlideActions } from './actions/slide-actions.ts';
import { StudentActions } from './actions/student-actions.ts';
import { StudentSessions } from './actions/student-sessions.ts';
import { Activities } from './activities/activities.ts';
import type { ActivityDeps } from './activities/activity.ts';
import { Acts, type ActsDeps } from './acts/acts.ts';
import { AddressWatch } from './acts/address-watch.ts';
import { Attendance } from './acts/attendance.ts';
import { CurrentAct } from './acts/current-act.ts';
import { ErrorRecovery } from './acts/error-recovery.ts';
import { JoinService } from './acts/join-service.ts';
import { MeetingRecorder } from './acts/meeting-recorder.ts';
import { Participation } from './acts/participation.ts';
import type { ClusterListener, SeatedCluster } from './acts/seated-cluster.ts';
import { Tallies } from './acts/tallies.ts';
import type { ClassroomDeps } from './classroom-deps.ts';
import type { StoredClassroom } from './state/stored-classroom.ts';
import { ClassChallenge } from './teaching/class-challenge.ts';
import { Goals } from './teaching/goals.ts';
import { Grader } from './teaching/grader.ts';
import { GuideQuestions } from './teaching/guide-questions.ts';
import { LessonControl } from './teaching/lesson-control.ts';
import { Merges } from './teaching/merges.ts';
import { ClassPages } from './teaching/pdf/class-pages.ts';
import { Polls } from './teaching/polls.ts';
import { Quizzes } from './teaching/quiz/quizzes.ts';
import { currentRounds } from './teaching/round/current-rounds.ts';
import { LookBack } from './teaching/round/look-back.ts';
import { WhatIfs } from './teaching/round/what-ifs.ts';
import { SlowMotions } from './teaching/slow-motion/slow-motions.ts';
import { Consoles } from './views/consoles.ts';
import { EarlierScreen } from './views/earlier-screen.ts';
import { FateNotices } from './views/fate-notices.ts';
import { ScreenConnections } from './views/screen-connections.ts';
import { Screens } from './views/screens.ts';
import type { ViewSources } from './views/snapshot.ts';
import { WallDisplay } from './views/wall-display.ts';

/** Receives what components report. No constructor calls it. */
export interface ClassroomListener {
  readonly clusters: ClusterListener;
  readonly acts: Pick<ActsDeps, 'instructorPace' | 'beforeStart' | 'onStart' | 'onGrow'>;
  /** Any view may have changed. */
  readonly onChange: () => void;
  /** A lesson has moved on in this cluster. */
  readonly onLessonProgress: (cluster: Cluster) => void;
  /** The instructor has pressed something. */
  readonly onPress: () => void;
}

/** The running clusters, who is connected to them, and what every later layer needs. */
export interface Core extends Omit<ClassroomDeps, 'joinUrls'> {
  readonly stored: StoredClassroom;
  readonly listener: ClassroomListener;
  /** Cancelled when the class ends or is unloaded. */
  readonly jobs: Jobs;
  readonly act: CurrentAct;
  readonly acts: Acts;
  readonly errorRecovery: ErrorRecovery;
  readonly joinService: JoinService;
  readonly screenConnections: ScreenConnections;
  readonly consoles: Consoles;
  readonly wallDisplay: WallDisplay;
  readonly addressWatch: AddressWatch;
  /** The addresses at which students can join. The instructor's choice comes first if it is still one of them. */
  readonly joinUrls: () => string[];
}

export interface Teaching extends ActivityDeps {
  readonly activities: Activities;
  readonly pages: ClassPages;
}

export interface Views {
  readonly screens: Screens;
  readonly earlierScreen: EarlierScreen;
  readonly fateNotices: FateNotices;
  readonly presses: PressLog;
  readonly screenSessions: ScreenSessions;
}

export interface Actions {
  readonly attendance: Attendance;
  readonly meetings: MeetingRecorder;
  readonly studentSessions: StudentSessions;
  readonly studentActions: StudentActions;
  readonly cues: Cues;
  readonly slideActions: SlideActions;
  readonly instructorActions: InstructorActions;
}

export function createCore(
  stored: StoredClassroom,
  opened: readonly ResumedRecording[],
  deps: ClassroomDeps,
  listener: ClassroomListener,
): Core {
  const { clock, store, pool, nodesMax } = deps;
  const { id, code, roster, history, lesson, keys, wall } = stored;
  stored.follow(clock);
  const newJobs = (): Jobs => pool.jobsFor({ kind: 'class', id });
  const act = new CurrentAct(stored, opened, { ...deps, jobs: newJobs() }, listener.clusters);
  const seated = (): readonly SeatedCluster[] => act.seated;
  const acts = new Acts({
    id,
    roster,
    history,
    lesson,
    store,
    clock,
    nodesMax,
    hasMemory: deps.hasMemory,
    seated,
    ...listener.acts,
  });
  const screenConnections = new ScreenConnections();
  const consoles = new Consoles(keys, screenConnections, clock);
  const joinUrls = (): string[] => {
    const chosen = wall.current.joinUrl;
    return deps.joinUrls(code, consoles.openedAt).sort((a, b) => Number(b === chosen) - Number(a === chosen));
  };
  return {
    ...deps,
    stored,
    listener,
    jobs: newJobs(),
    act,
    acts,
    errorRecovery: new ErrorRecovery({ history, act, acts, nodesMax, clock, log: deps.log }),
    joinService: new JoinService(roster, history, acts, seated),
    screenConnections,
    consoles,
    wallDisplay: new WallDisplay(),
    addressWatch: new AddressWatch(wall, joinUrls),
    joinUrls,
  };
}

export function createTeaching(core: Core): Teaching {
  const { stored, act, acts, jobs, store, clock, log, library, pool, nodesMax, wallDisplay } = core;
  const { id, roster, history, questions } = stored;
  const { onChange, onLessonProgress } = core.listener;
  const clusters = (): readonly Cluster[] => act.clusters;
  const grader = new Grader(store, jobs);
  const lessons = new LessonControl({
    progress: stored.lesson,
    questions,
    roster,
    history,
    acts,
    clusters,
    library,
    newJobs: () => pool.jobsFor({ kind: 'class', id }),
    store,
    clock,
    log,
    onChange: onLessonProgress,
    onResult: onChange,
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
  const rounds = currentRounds({ stored, act, polls, guide, store, jobs, clock, log, onChange });
  const parts: ActivityDeps = {
    stored,
    act,
    lessons,
    guide,
    polls,
    rounds,
    quizzes: new Quizzes({ stored, polls, library, jobs, onChange }),
    goals: new Goals({ questions, history, clusters, grader, clock }),
    merges: new Merges(stored, act),
    slowMotions: new SlowMotions({ act, rounds, store, jobs, clock, log, onChange }),
    lookBack: new LookBack({ stored, act, rounds, store, jobs, onChange }),
    whatIfs: new WhatIfs({ history, plan: stored.plan, store, act, acts, rounds, nodesMax }),
    challenge: new ClassChallenge({ stored, jobs, clock, onChange }),
    wallClusters: () => wallDisplay.clusters,
  };
  const pages = new ClassPages(stored, core.pageMemory, clock);
  return { ...parts, activities: new Activities(parts, log), pages };
}

export function createViews(core: Core, { activities, pages }: Teaching): Views {
  const { stored, act, store, jobs, clock, screenConnections, consoles, wallDisplay } = core;
  const presses = new PressLog({ stored, act, onPress: core.listener.onPress });
  const tallies = new Tallies(stored.roster, clock, { store, jobs });
  const fateNotices = new FateNotices(clock);
  const earlierScreen = new EarlierScreen({ stored, store, jobs, library: core.library });
  const sources = (): ViewSources => {
    const serverName = core.serverName();
    return {
      stored,
      act,
      activities,
      pages,
      earlierScreen,
      tallies,
      fateNotices,
      onWall: wallDisplay.clusters,
      isPodiumShown: wallDisplay.isPodiumShown,
      meetingEnding: wallDisplay.meetingEnding,
      isBlank: wallDisplay.isBlank,
      revision: () => presses.revision,
      now: () => Math.round(clock.wall()),
      waiting: () => core.joinService.waiting,
      joinUrls: core.joinUrls,
      addressChange: () => core.addressWatch.change,
      isInstructorHere: () => screenConnections.instructors > 0,
      owner: serverName === null ? null : { name: serverName, killable: core.killServer !== null },
    };
  };
  const screens = new Screens(sources, screenConnections, clock);
  const screenSessions = new ScreenSessions({ act, screenConnections, consoles, wallDisplay, screens });
  return { screens, earlierScreen, fateNotices, presses, screenSessions };
}

export function createActions(core: Core, teaching: Teaching, views: Views): Actions {
  const { screens, screenSessions, earlierScreen } = views;
  const { stored, act, acts, joinService, addressWatch, clock, log, nodesMax, killServer, joinUrls } = core;
  const { lessons, polls, merges, rounds, slowMotions, activities } = teaching;
  const { roster, history } = stored;
  const attendance = new Attendance({ roster, acts, act, joinService, clock, log });
  const isOnConsole = (): boolean =>
    core.screenConnections.instructors > 0 && core.wallDisplay.meetingEnding === null;
  const meetings = new MeetingRecorder({ stored, clock, attendance, isOnConsole });
  const studentSessions = new StudentSessions({
    act,
    history,
    details: stored.details,
    roster,
    attendance,
    meetings,
    addressWatch,
    screens,
    nodesMax: nodesMax.classroom,
  });
  const studentActions = new StudentActions({
    store: core.store,
    sessions: studentSessions,
    lessons,
    polls,
    merges,
    rounds,
    slowMotions,
    roster,
    participation: new Participation(history, clock),
    plan: stored.plan,
    meetings,
  });
  const forInstructor = { stored, act, attendance, meetings, screenSessions, screens };
  const cues = new Cues({ ...forInstructor, clock, acts, joinService, addressWatch, nodesMax, activities });
  const instructorActions = new InstructorActions({ ...forInstructor, lessons, polls, killServer, joinUrls });
  const slideActions = new SlideActions({
    ...forInstructor,
    pages: teaching.pages,
    earlierScreen,
    wallDisplay: core.wallDisplay,
  });
  return { attendance, meetings, studentSessions, studentActions, cues, slideActions, instructorActions };
}
