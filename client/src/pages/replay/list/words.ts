import type { StudentRecord } from '#shared/wire/gradebook.ts';
import type { ClassSummary } from '#shared/wire/class-list.ts';
import { counted, LOCALE } from '../../../text/format.ts';

const DAY = new Intl.DateTimeFormat(LOCALE, { dateStyle: 'medium' });
const DAY_AND_TIME = new Intl.DateTimeFormat(LOCALE, { dateStyle: 'medium', timeStyle: 'short' });
const LESSONS_NAMED = 3;

/** The text of the list of classes and of one class's page. */
export const listWords = {
  title: 'Recordings',
  loading: 'Loading …',
  none: 'There are no recordings on this server yet.',
  more: 'Show more',
  tryAgain: 'Try again',
  allClasses: 'All classes',

  className: ({ id, name, opened }: ClassSummary): string =>
    name ?? (opened === null ? id : `Class of ${DAY_AND_TIME.format(new Date(opened))}`),
  lessons: (titles: readonly string[]): string =>
    titles.slice(0, LESSONS_NAMED).join(' · ') +
    (titles.length > LESSONS_NAMED ? ` and ${titles.length - LESSONS_NAMED} more` : ''),
  lastUsed: (time: string): string => `Last used ${DAY.format(new Date(time))}`,
  expires: ({ expires, keepDays }: ClassSummary): string =>
    `Expires ${(keepDays === 0 ? DAY_AND_TIME : DAY).format(new Date(expires))}`,
  recordings: (count: number): string => counted(count, { one: 'recording', other: 'recordings' }),
  size: (bytes: number): string =>
    bytes < 1e6 ? `${Math.ceil(bytes / 1000)} kB` : `${(bytes / 1e6).toFixed(1)} MB`,
  live: 'In progress',
  damaged: 'A recording is damaged',
  details: 'Details',
  detailsOf: (name: string): string => `Details: ${name}`,

  nodes: (count: number): string => counted(count, { one: 'node', other: 'nodes' }),
  clusters: (count: number): string => counted(count, { one: 'cluster', other: 'clusters' }),
  idleActs: 'Acts in which nothing happened',
  act: (number: number): string => `Act ${number}`,
  lesson: (act: number, title: string): string => `${act}. ${title}`,
  cluster: (number: number): string => `Cluster ${number}`,
  replay: 'Replay',
  download: 'Download',
  remove: 'Delete',
  removeNamed: (id: string): string => `Delete ${id}`,
  removeAsk: 'Delete this recording?',
  removeText: (id: string): string => `${id} will be deleted permanently.`,
  removed: (name: string): string => `${name} was deleted.`,

  settings: 'Name and expiry',
  name: 'Class name',
  nameHint: 'Everyone who can see the recordings sees this name.',
  keep: 'Keep after its last use',
  days: (count: number): string => (count === 0 ? '1 hour' : counted(count, { one: 'day', other: 'days' })),
  keepHint: 'Each time you use the class, this period starts again.',
  keepFixed: 'This server doesn’t allow keeping a class longer.',
  save: 'Save',
  saved: 'Saved.',
  results: 'Results',
  resultsHint: 'These files include students’ names.',
  questions: 'Questions (CSV)',
  noQuestions: 'This class hasn’t been asked any questions.',
  exportAll: 'Export everything (ZIP)',
  console: 'Open the console',
  privateLink: 'Private link',
  newLink: 'This is the new private link. Keep it somewhere safe.',
  eraseStudent: {
    title: 'Erase a student',
    label: 'Student',
    choose: 'Choose a student',
    nobody: 'This class has no students.',
    entry: ({ name, studentId, answers, hasLeft }: StudentRecord): string =>
      `${name} (${studentId ?? 'no ID'}), ${counted(answers, { one: 'answer', other: 'answers' })}${hasLeft ? ', has left' : ''}`,
  },
  removeClass: 'Delete class',
  removeClassAsk: 'Delete this class?',
  removeClassText: ({ recordings, live }: ClassSummary): string =>
    `Its ${counted(recordings, { one: 'recording', other: 'recordings' })} and all students’ names and votes will be deleted permanently.${live ? ' The class is in progress, and everyone will be disconnected.' : ''}`,
  notYours: 'Is this your class? Open its private link in this browser to name, keep, export or delete it.',
} as const;
