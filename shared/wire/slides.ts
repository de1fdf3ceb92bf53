import * as v from 'valibot';
import { ClusterCommand } from '#shared/sim/command.ts';
import {
  WHAT_IF_STEPS_MAX,
  type StudentLessonView,
  type PresenterNotes,
  type Slide,
} from '#shared/teaching/slide.ts';
import { LanguageTag } from '#shared/text/language-tag.ts';
import { Count, uncheckedSchema, type ServerEvent } from './event.ts';

/** A teacher's button press in a lesson. `act` and `from` identify the slide, so a repeated press does nothing. */
export const SlideCue = v.strictObject({
  kind: v.literal('slide'),
  /**
   * `return` shows the slide that the class has reached. `restart` starts the lesson again in new clusters. `free-play`
   * leaves it for new clusters of the same kind.
   */
  move: v.picklist([
    'next',
    'back',
    'return',
    'skip-cards',
    'vote-again',
    'play-again',
    'step-forward',
    'step-back',
    'restart',
    'free-play',
  ]),
  act: Count,
  from: Count,
  /** With `next`, at a fork or in one of its branches: the option to play, from 0. */
  branch: v.optional(Count),
  /** With `restart`: the language to restart in, if the lesson has it. */
  language: v.optional(LanguageTag),
});
export type SlideCue = v.InferOutput<typeof SlideCue>;

/** Covers the slide `from` with a copy of the cluster after these steps. Null returns to the slide. */
export const WhatIfCue = v.strictObject({
  kind: v.literal('what-if'),
  act: Count,
  from: Count,
  steps: v.nullable(v.pipe(v.array(ClusterCommand), v.maxLength(WHAT_IF_STEPS_MAX))),
});
export type WhatIfCue = v.InferOutput<typeof WhatIfCue>;

/** Chooses the language of a lesson that is still in its lobby. */
export const LessonLanguageCue = v.strictObject({
  kind: v.literal('lesson-language'),
  act: Count,
  language: LanguageTag,
});
export type LessonLanguageCue = v.InferOutput<typeof LessonLanguageCue>;

/**
 * `offered` has the languages of the current lesson, beginning with the one that it was written in, and is empty
 * without a lesson. `chosen` is that of the latest cue `language` or `lesson-language`. The console asks for it when it
 * starts or restarts a lesson; the server never applies it by itself.
 */
export const LESSON_LANGUAGES_EVENT = {
  roles: ['instructor'],
  schema: v.strictObject({ offered: v.array(LanguageTag), chosen: v.nullable(LanguageTag) }),
} as const satisfies ServerEvent;

/**
 * The slide that the wall shows, sent in full on every change; null without a lesson. The types are in
 * `shared/teaching/slide.ts`.
 */
export const SLIDE_EVENT = {
  roles: ['instructor', 'screen'],
  schema: v.strictObject({
    slide: v.nullable(uncheckedSchema<Slide>()),
    /** Null for a wall. */
    notes: v.nullable(uncheckedSchema<PresenterNotes>()),
  }),
} as const satisfies ServerEvent;

/** What the lesson currently asks of this student, sent in full on every change; null without a lesson. */
export const ACTIVITY_EVENT = {
  roles: ['student'],
  schema: v.strictObject({ activity: v.nullable(uncheckedSchema<StudentLessonView>()) }),
} as const satisfies ServerEvent;
