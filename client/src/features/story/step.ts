import type { Component } from 'svelte';
import type { Chapter, ComparisonChapter, Moment, OwnPart, StoryRound } from '#shared/story/model.ts';
import type { SlideExplanation } from '#shared/teaching/explanation.ts';
import { SOURCE_LANGUAGE } from '#shared/text/catalogue.ts';
import type { OwnMarks } from '#shared/wire/marks.ts';
import type { PastQuestion } from '#shared/wire/past-question.ts';
import type { MarkKind } from '#client/src/diagrams/canvas/marks.ts';
import type { MapView } from '#client/src/diagrams/map/model.ts';
import type { MessagePart } from '#shared/text/message-types.ts';
import type { TextScope } from '#shared/text/scope.ts';

/** Set on a lesson's text, which keeps its own language on any page. */
export type QuotedScope = TextScope | undefined;

/** One screen of a story, in words and pictures. The player shows one at a time, and a saved file all of them. */
export type StoryStep = {
  /** Unique in its chapter. */
  readonly key: string;
  /** Names it on the player's timeline. */
  readonly entrance: 'question' | 'cut' | 'heal' | 'answer' | 'dropOut' | 'merge' | 'result' | 'step';
  /** Stands above the heading. */
  readonly label?: string;
  readonly heading: string;
  readonly tone?: 'ok' | 'fail' | 'info' | 'plain';
  /** The standard term for what the heading says. */
  readonly term?: string | undefined;
  /** The heading is a lesson's or a teacher's text, which the page does not translate. */
  readonly isQuoted?: boolean;
  /** Of the heading. */
  readonly textScope?: QuotedScope;
  readonly figure?: Figure;
  /** The right answer to the heading, if only a board's own picture shows it. */
  readonly answer?: string | undefined;
  /** The round's links, above the notes. */
  readonly map?: MapView | null;
  readonly notes: readonly Note[];
  /** Shown below the notes, with their answers. */
  readonly questions?: readonly Question[];
  /** Of a lesson's slide. It stands last. */
  readonly explanation?: SlideExplanation & { readonly textScope: QuotedScope };
  /** It has the reader's own result, so their slow motions are offered here. */
  readonly hasOwnResult?: boolean;
  /** In its chapter's recording, in virtual milliseconds. */
  readonly at?: number;
};

export type Figure =
  | { readonly kind: 'votes'; readonly question: Question; readonly showsAnswer: boolean }
  | { readonly kind: 'cut' | 'result' | 'merge'; readonly round: StoryRound; readonly own: OwnPart | null }
  | { readonly kind: 'board'; readonly Picture: Component<object>; readonly props: object }
  | { readonly kind: 'moment'; readonly moment: Moment; readonly textScope?: QuotedScope }
  | { readonly kind: 'comparison'; readonly chapter: ComparisonChapter; readonly own: OwnPart | null };

/** `own`: about the reader. `takeaway`: what to remember. */
export type Note = {
  readonly kind: 'plain' | 'own' | 'takeaway' | 'problem';
  readonly text: string | readonly MessagePart[];
  readonly mark?: MarkKind;
  readonly textScope?: QuotedScope;
};

/** A worded question, with the class's votes if it has seen them. `isOwn`: the reader's answer, or its lack, is known. */
export type Question = PastQuestion & {
  readonly rule: readonly string[];
  readonly isOwn: boolean;
  readonly mark?: OwnMark | undefined;
  readonly textScope?: QuotedScope;
};

/** The reader's cell in the class's table of marks. */
export type OwnMark = OwnMarks['answers'][number];

/** A chapter as one reader sees it. `chapter` is null for the ending. */
export type Section = {
  readonly id: string;
  readonly chapter: Chapter | null;
  readonly title: string;
  /** Of the title. */
  readonly textScope?: QuotedScope;
  readonly own: OwnPart | null;
  readonly questions: readonly Question[];
  /** The chapter in a line or two, for summaries. */
  readonly outcome: readonly Note[];
  readonly steps: readonly StoryStep[];
};

/** In a file. `intro` stands below its title. */
export type SavedSection = Section & { readonly intro?: string };

/** A board's own picture. A saved story copies its markup, so it must need no script. */
export function boardFigure<Props extends object>(Picture: Component<Props>, props: Props): Figure {
  return { kind: 'board', Picture: Picture as Component<object>, props };
}

export function quotedScopeOf({ language = SOURCE_LANGUAGE, lineDigests }: TextScope): TextScope {
  return { language, lineDigests };
}

export function plain(text: Note['text']): Note {
  return { kind: 'plain', text };
}

export function hasText({ notes, questions = [], map = null, explanation }: StoryStep): boolean {
  return notes.length + questions.length > 0 || map !== null || explanation !== undefined;
}
