import type { Component } from 'svelte';
import type { QuestionView } from '#client/src/text/questions.ts';
import type { OwnNodeView } from '../node/own-node-view.ts';
import type { StudentState } from '../state/student-state.svelte.ts';

export type ScreenProps = {
  readonly student: StudentState;
  readonly nodeView: OwnNodeView;
  /** Opens "Inside your node". */
  readonly onnode: () => void;
  readonly onclass: () => void;
};

export type InsideProps = Pick<ScreenProps, 'student' | 'nodeView'> & { readonly onback: () => void };

/** The node's role, for the top bar. */
export type RoleBadge = { readonly label: string; readonly isLeader: boolean };

/** The screens of an activity in which the student is a node, shown under the top bar. */
export type NodeMode = {
  readonly Screen: Component<ScreenProps>;
  /** "Inside your node". A board whose first screen does not need it loads it later. */
  readonly inside: () => Component<InsideProps> | Promise<Component<InsideProps>>;
  /** False while there is only `inside` to show. */
  readonly hasScreen?: (student: StudentState) => boolean;
  readonly badgeOf?: (nodeView: OwnNodeView) => RoleBadge;
  /** The name of the student's team, while the clusters play as teams. */
  readonly teamOf?: (student: StudentState) => string | null;
  /** Rewords a question of the activity's own, whose stored text is English, as its screen shows it. Null while the words load. */
  readonly wordQuestion?: (question: QuestionView, student: StudentState) => QuestionView | null;
  /** Names the activity's current step. A new step brings the student back to `Screen`. */
  readonly stepOf?: (student: StudentState) => string | null;
};

/** An activity that takes the whole page. */
export type PageMode = { readonly Page: Component<{ readonly student: StudentState }> };

export type PhoneMode = NodeMode | PageMode;
