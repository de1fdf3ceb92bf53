import type { Component, Snippet } from 'svelte';
import type { Layout } from '../../../diagrams/stage/layout/arrange.ts';
import type { JoinDetails } from '../../../features/slides/join-details.ts';
import type { ClusterConsole } from '../state/cluster-console.svelte.ts';

export type ModeProps = { readonly clusterConsole: ClusterConsole };

export type GuideProps = ModeProps & { readonly joinUrl: string };

export type PictureProps = ModeProps & {
  readonly join: JoinDetails;
  /** The names to draw at the nodes. */
  readonly labels: Readonly<Record<string, string>>;
  /** Turns gestures on the cluster into commands. */
  readonly gestures: Snippet<[Layout]>;
};

/** What a button does. Without `press`, it is disabled. */
export type Move = { readonly label: string; readonly press?: () => unknown };

/** An activity's parts of the dashboard. */
export type ConsoleMode = {
  readonly Headline: Component<ModeProps>;
  readonly Picture: Component<PictureProps>;
  /** The column beside the picture. */
  readonly Guide: Component<GuideProps>;
  /** The activity's own part of “All controls”. */
  readonly Controls?: Component<ModeProps>;
  /** The setting for bots, under People. */
  readonly Bots: Component<ModeProps>;
  /** The large button. */
  readonly mainMove: (clusterConsole: ClusterConsole) => Move;
  /** The guide's buttons, for a screen that does not show the guide. The most useful come first. */
  readonly options: (clusterConsole: ClusterConsole) => readonly Move[];
  /** Whether the class is still joining, so that the guide shows the room code. */
  readonly awaitsStudents: (clusterConsole: ClusterConsole) => boolean;
};
