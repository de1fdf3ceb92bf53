import type { SceneNode, SceneRequest, SceneValue } from '#shared/scene/model.ts';
import type { NodeId } from '#shared/sim/operation.ts';
import type { PhoneView, StudentLessonView } from '#shared/teaching/slide.ts';
import type { OwnNodeView } from '../../node/own-node-view.ts';
import type { LessonActivity } from '../lesson-activity.svelte.ts';

/** What one node knows during a step of a lesson, as plain data in the wall's symbols. */
export type Knowledge = {
  readonly peers: readonly KnownPeer[];
  readonly self: SceneNode;
  /** The heading of the node's own card. */
  readonly title: string;
  readonly request: KnownRequest | null;
  /** The one line of text under the picture. */
  readonly line: Line;
};

/** Another node, or in a large cluster all those that look alike. */
export type KnownPeer = {
  readonly ids: readonly NodeId[];
  readonly label: string;
  /** The system's word for its leader, if this node believes that the peer is that. */
  readonly leadingRole: string | null;
  /** What stands under it while it has told nothing. Null if the slide hides the messages that it has sent. */
  readonly placeholder: 'unknownCopy' | 'noMessage' | null;
  /** It should have answered, and has not. */
  readonly isSilent: boolean;
  /** The most telling message that came from it. */
  readonly told: Statement | null;
  /** The most telling message that went to it during this step. */
  readonly sent: Statement | null;
};

/** What a message says. */
export type Statement = {
  /** Null for the answer to a read, whose values say it all. */
  readonly word: string | null;
  /** The name of its key, where the picture has several. */
  readonly key: string | null;
  readonly values: readonly SceneValue[];
  /** It replies to a message in the other direction. */
  readonly isAnswer: boolean;
  /** It arrived before this step. */
  readonly isEarlier: boolean;
};

export type KnownRequest = SceneRequest & {
  /** Null once it has an outcome. */
  readonly waitedMs: number | null;
};

export type Line = {
  readonly text: string;
  /** The peers about which it says what the picture says, so that a screen reader need not say it again. */
  readonly covers: readonly NodeId[];
  readonly coversPendingWrite?: true;
  /** What to announce. Null if nothing has happened, or if the page announces it elsewhere. */
  readonly news: string | null;
};

/** Everything that the picture is made from: the node's own view, the slide, and the student's own cards. */
export type KnowledgeSource = {
  readonly nodeView: OwnNodeView;
  readonly activity: StudentLessonView;
  readonly cards: Pick<LessonActivity, 'tap' | 'lastCard' | 'progress'>;
};

/** A source, with the look-ups that the parts of the picture share. */
export type Subject = KnowledgeSource & {
  /** The virtual time at which the step began. */
  readonly since: number;
  readonly view: Partial<PhoneView>;
  /** The keys in view. */
  readonly keys: readonly string[];
};
