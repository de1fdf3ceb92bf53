import type { Entry } from '#shared/engine/command.ts';
import type { Cue } from '#shared/wire/classroom.ts';
import type { Cluster } from '#server/clusters/cluster.ts';
import type { RequestResult } from '#server/clusters/recording/request-result.ts';
import type { CurrentAct } from '../acts/current-act.ts';
import type { StoredClassroom } from '../state/stored-classroom.ts';
import type { ClassChallenge } from '../teaching/class-challenge.ts';
import type { Goals } from '../teaching/goals.ts';
import type { GuideQuestions } from '../teaching/guide-questions.ts';
import type { LessonControl } from '../teaching/lesson-control.ts';
import type { Merges } from '../teaching/merges.ts';
import type { Polls } from '../teaching/polls.ts';
import type { Quizzes } from '../teaching/quiz/quizzes.ts';
import type { CurrentRounds } from '../teaching/round/current-rounds.ts';
import type { LookBack } from '../teaching/round/look-back.ts';
import type { WhatIfs } from '../teaching/round/what-ifs.ts';
import type { SlowMotions } from '../teaching/slow-motion/slow-motions.ts';
import type { ActivityView } from '../views/viewer.ts';

export type CueOf<Kind extends Cue['kind']> = Extract<Cue, { kind: Kind }>;

/**
 * What a starting activity needs from the others: to `cover` them and leave them as they are, to `interrupt` them for a
 * while, the class's attention on the `cluster`, or an `exclusive` use of the screens.
 */
export type Claim = 'cover' | 'interrupt' | 'cluster' | 'exclusive';

/** Something that a class does together. Asynchronous methods throw StoreError. */
export interface ClassActivity<OwnCue extends Cue = Cue> {
  readonly cues: readonly OwnCue['kind'][];
  run(cue: OwnCue, ref: string): Promise<RequestResult<object>>;
  /** Called once per snapshot, so that its viewers can share what is expensive to compute. */
  view(): ActivityView;
  /** Null unless the cue starts this activity. */
  claimOf?(cue: OwnCue): Claim | null;
  /** Another activity has started. */
  giveWay?(claim: Claim): Promise<unknown>;
  /** Continues from what is stored. Called when the class is opened and when an act begins, before any time passes. */
  resume?(): Promise<unknown>;
  /** A cut has been made or healed. */
  partitionChanged?(cluster: Cluster): Promise<unknown>;
  clusterAdded?(cluster: Cluster): void;
  applied?(cluster: Cluster, entries: readonly Entry[]): void;
  /** `now`: real milliseconds. */
  tick?(cluster: Cluster, now: number): void;
  /** The class has ended or is being unloaded. */
  stop?(): void;
}

/** The parts of a classroom that activities are built from. */
export interface ActivityDeps {
  readonly stored: StoredClassroom;
  readonly act: CurrentAct;
  readonly polls: Polls;
  readonly quizzes: Quizzes;
  readonly goals: Goals;
  readonly guide: GuideQuestions;
  readonly merges: Merges;
  readonly rounds: CurrentRounds;
  readonly slowMotions: SlowMotions;
  readonly lookBack: LookBack;
  readonly whatIfs: WhatIfs;
  readonly challenge: ClassChallenge;
  readonly lessons: LessonControl;
  /** The clusters that the instructor has chosen for the wall. */
  readonly wallClusters: () => readonly string[];
}
