import type { Component } from 'svelte';
import type { ClusterCommand } from '#shared/sim/command.ts';
import type { NodeId } from '#shared/sim/operation.ts';
import type { LinkControls } from '#client/src/diagrams/map/controls.ts';
import type { MapView } from '#client/src/diagrams/map/model.ts';
import type { NetworkView } from '#client/src/diagrams/status/network-view.ts';
import type { ClickerTarget } from '#client/src/features/slides/clicker-keys.ts';
import type { PlanPlayer } from '#client/src/features/wall/state/gestures.ts';
import type { QuestionView } from '#client/src/text/questions.ts';
import type { ClusterConsole } from '../state/cluster-console.svelte.ts';
import type { ControlGroup } from '../state/control-groups.ts';
import type { Inspection } from '../state/inspect.ts';

export type ConsoleProps = { readonly clusterConsole: ClusterConsole };

/** What a button does. Without `press`, it is disabled. */
export type Move = {
  readonly label: string;
  readonly press?: () => unknown;
  /** It leaves a finished part for what the plan has next. */
  readonly isOnward?: boolean;
  /** Quick presses are meant, as in leafing through slides, so each of them counts. */
  readonly isRepeatable?: boolean;
};

export type EnabledMove = Move & Required<Pick<Move, 'press'>>;

/** The row of buttons that leads an activity. */
export type Buttons = {
  /** The row's name for a screen reader. */
  readonly label: string;
  /** The large button. It is quiet if the teacher should rather wait. */
  readonly main: Move & { readonly isQuiet?: boolean; readonly isBusy?: boolean };
  /** Null hides the button. */
  readonly back: Move | null;
  /** What else the teacher can do now, most useful first. */
  readonly moves: readonly Move[];
  /** A press is on its way, or has only just been made, so the next one is ignored. */
  readonly isBusy: boolean;
  /** What the teacher must read before pressing again. */
  readonly warning?: string | null;
};

/** `current` and `reached` are indexes. They differ while the teacher looks back. */
export type Steps = { readonly names: readonly string[]; readonly current: number; readonly reached: number };

export type Note = { readonly title: string; readonly text: string };

/** What a student may ask. With `play`, the class can try it. */
export type Question = { readonly question: string; readonly answer: string; readonly play?: () => unknown };

/** What gestures on the wall's picture act on. */
export type GestureControls = {
  readonly networkView: NetworkView;
  readonly names?: Readonly<Record<NodeId, string>>;
  readonly selected: NodeId | null;
  readonly onselect: (node: NodeId | null) => void;
  readonly oncommand: (command: ClusterCommand) => void;
};

/**
 * The cluster that taps and gestures change. Its fields change with every frame, so they are getters on an object that
 * lasts, and reading the rest of the activity does not depend on them.
 */
export type Network = {
  readonly map: MapView | null;
  /** Says what a tap on a link does, where that is not the usual. */
  readonly hint?: string | undefined;
  readonly links: LinkControls | undefined;
  /** Takes the map's place in a cluster that has no two groups, and so no link to tap. */
  readonly shortcut?: Move | null;
  readonly gestures: GestureControls | null;
};

/** A node that was tapped in a copy of the cluster. */
export type CopiedNode = {
  readonly found: Inspection;
  readonly others: number;
  readonly oncommand: (command: ClusterCommand) => void;
};

/** An activity's own part of “All controls”, and the group in which it stands. */
export type OwnControls = { readonly group: ControlGroup; readonly Controls: Component<ConsoleProps> };

/** All that the console knows of a lesson, round or challenge at one moment. The laptop and the single screen draw it. */
export type Activity = {
  readonly title: string;
  /** The engine's English names for a set-up that has no title. */
  readonly setupNames?: readonly string[];
  readonly facts: string;
  readonly steps?: Steps | null;
  /** Changes whenever the notes are about something else, which scrolls them back to the top. */
  readonly position: string;
  /** The class is still joining. */
  readonly isLobby?: boolean;
  /** Set while the wall shows an earlier step. */
  readonly lookingBack?: Note | null;

  readonly buttons: Buttons;
  readonly clicker: ClickerTarget;
  /** Stands beside Back. */
  readonly Tools?: Component<ConsoleProps> | undefined;
  /** The activity's own part of “All controls”. */
  readonly ownControls?: OwnControls | undefined;
  /** A dialog that one of the moves opens. */
  readonly Dialog?: Component<ConsoleProps> | undefined;

  /** The following are private: a single screen shows none of their text. */
  readonly status?: readonly string[];
  readonly notes?: readonly Note[];
  /** The teacher's own poll or goal, which has left the wall to the cluster that will decide it. */
  readonly waitingPoll?: QuestionView | null;
  /** Stands below the notes. */
  readonly Details?: Component<ConsoleProps> | undefined;
  readonly questions?: readonly Question[];

  readonly network: Network | null;
  /** Whether “All controls” and the single-key shortcuts act on the class's cluster. */
  readonly hasClusterTools: boolean;
  readonly copiedNode?: CopiedNode | null;
  readonly playPlan?: PlanPlayer | undefined;
  /** Takes the wall's place on the laptop. */
  readonly Picture?: Component<ConsoleProps>;
};

/** Called once for each cluster, and reads nothing. The returned function is reactive. */
export type StartActivity = (clusterConsole: ClusterConsole) => () => Activity;
