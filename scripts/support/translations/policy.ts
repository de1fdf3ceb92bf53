// What must be translated. docs/teaching/room.md#languages says the same for teachers.

import { UNITS } from '#shared/lessons/courses.ts';

/** The tests fail if one of these lacks a translation. Any other language may be unfinished, and falls back to English. */
export const COMPLETE_LANGUAGES: readonly string[] = ['de', 'es', 'zh-Hans'];

/** Every other lesson stays English, unless a language's file already has it. */
export const TRANSLATED_LESSONS: readonly string[] = UNITS.core;

/** The folders whose catalogue stays English. A subfolder is not included. */
export const ENGLISH_CATALOGUES: readonly string[] = [
  // The analysis tools and reports
  'diagrams/spacetime',
  'features/analysis',
  'features/analysis/reasons',
  'features/report',
  'pages/check',
  // Coding challenges
  'features/challenges',
  'features/challenges/run',
  'features/class-challenge',
  'pages/console/activities/challenge',
  'pages/solo/homework/challenge',
  'pages/student/challenge',
  // The editor
  'features/lesson-from-run/text',
  'features/slide-facts',
  'pages/editor',
  'pages/editor/explanation',
  'pages/editor/fields',
  'pages/editor/forms',
  'pages/editor/slides',
  'pages/editor/text/changes',
  'pages/editor/text/conditions',
  'pages/editor/text/edits',
  'pages/editor/text/places',
  'pages/editor/text/problems',
  'pages/editor/text/settings',
  'pages/editor/translate',
  // Collecting results
  'features/results/course-gradebook',
  'pages/homework-results',
  // Revision
  'pages/interview',
  'pages/revision',
];
