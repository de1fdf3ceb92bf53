import { COURSE_TITLES } from '#shared/lessons/english/courses.ts';
import { counted } from '../../text/format.ts';

const MINUTES = { one: 'minute', other: 'minutes' };

/** By the error names of jsonc-parser. */
const SYNTAX_CAUSES: Readonly<Record<string, string | undefined>> = {
  CommaExpected: 'a comma is missing before this',
  ColonExpected: 'a colon is missing before this',
  PropertyNameExpected: 'expected a field name; check for an extra comma before this',
  ValueExpected: 'expected a value; check for an extra comma before this',
  CloseBraceExpected: 'a closing } is missing',
  CloseBracketExpected: 'a closing ] is missing',
  EndOfFileExpected: 'there is more text after the end of the lesson',
  InvalidCommentToken: 'JSON does not allow comments',
  UnexpectedEndOfString: 'a string has no closing quote on this line',
  InvalidEscapeCharacter: 'a backslash in a string must be doubled',
  InvalidCharacter: 'a string contains a tab or another control character',
};

/** Words of the lessons that can be given, wherever they are offered, and of the questions of an interview. */
export const lessonsWords = {
  order: 'Order of the lessons',
  orders: {
    topic: 'By topic',
    time: 'By time',
    semester: COURSE_TITLES['ten-weeks'],
  },
  unlisted: 'Older lessons',
  aboutCore: 'The core course takes three classes. Teach its parts in this order.',
  coreClass: (number: number, title: string): string => `Class ${number}: ${title}`,
  classMinutes: (minutes: number): string => `${counted(minutes, MINUTES)}, including time to join`,
  rounds: {
    'live-class': {
      about: 'three rounds on one picture',
      concepts: ['Network partition', 'Quorum', 'Split brain'],
    },
    'live-regions': {
      about: 'for up to 100 students, in place of the next lesson',
      concepts: ['Partial partition', 'Leader election', 'Split brain'],
    },
    'live-reads': { about: 'students choose for every read', concepts: ['Stale read', 'Latency'] },
    'live-shop': {
      about: 'the class runs the shop that it designed',
      concepts: ['CP or AP', 'Cost of an anomaly'],
    },
  },
  teachingPlan: 'See the plan',
  revision: {
    title: 'Revision page',
    details: 'At home · prints on two sides',
    concepts: ['Definitions', 'Real systems', 'Self-test'],
    open: 'Open',
  },
  aboutSemester: (weeks: number): string =>
    `${weeks} weeks, beginning with the core course, with something to do at home after each.`,
  minutes: (least: number, most: number): string =>
    least === most ? counted(least, MINUTES) : `${least} to ${most} minutes`,
  week: (number: number): string => `Week ${number}`,
  homework: 'At home',
  needs: (minutes: number, about: string, afterRound = minutes): string =>
    `${counted(minutes, MINUTES)}${afterRound === minutes ? '' : `, or ${afterRound} after the round`} · ${about}`,
  severalSystems: 'several systems',
  search: 'Search lessons',
  searchHint: 'Search by concept or system',
  found: (count: number): string =>
    count === 0
      ? 'No lesson matches. Try a concept such as “quorum”, or a system such as “Redis”.'
      : `${counted(count, { one: 'lesson matches', other: 'lessons match' })}.`,
  concepts: 'Concepts',
  teach: 'Start',
  slides: 'Print or embed slides',
  tryAlone: 'Play alone',
  rehearse: 'Rehearse',
  preview: 'Preview',
  action: (lesson: string, action: string): string => `${lesson}: ${action}`,
  share: {
    lesson: 'Homework link',
    course: 'Homework link for this course',
    text: 'Students play at their own pace, without your notes, and can save a result file to hand in.',
    results: 'Read handed-in files',
    long: (length: number): string =>
      `This link has ${counted(length, { one: 'character', other: 'characters' })}. Chat tools and some course sites cut links at about 2,000, so send the short link and the file instead.`,
    shortLink: 'Short link',
    saveFile: 'Save homework file',
    withFile: (file: string): string => `The short link asks students for ${file}, so send them both.`,
    besideSite: 'If you put the file beside solo.html on this site, the link is enough.',
    scorm: 'Save as a SCORM package',
    scormText: 'Upload it to your course site, and scores arrive in its gradebook.',
    scormBusy: 'Packing…',
    scormSaved: (file: string): string =>
      `Check your downloads for ${file}, and upload it without unpacking it. Allow one attempt and no preview, so that first answers count.`,
    scormFailed:
      'Couldn’t fetch the files for the package. Check your connection, reload the page and try again.',
    temporary: 'This link works only until sharing stops. Homework needs a fixed address or a SCORM package.',
    local:
      'This link works only on this computer. Open this page at an address that students can reach, and copy it there.',
  },
  given: 'given',
  failed: 'Couldn’t load the lessons. Check your connection.',
  botsFailed: 'Couldn’t start the bots. Check your connection, then reload the page.',
  picker: 'Choose a lesson',
  opening: 'Opening the lesson…',
  refused: (reason: string): string => `Couldn’t open the lesson: ${reason}`,
  unreachable: 'Couldn’t reach the server. Check your connection and try again.',
  ownFile: {
    choose: 'Open a lesson file…',
    checking: (file: string): string => `Checking ${file} by playing it with bots…`,
    refused: (file: string, reason: string): string => `Couldn’t open ${file}: ${reason}`,
    tooLarge: (file: string, kib: number, max: number): string =>
      `${file} is too large: it is ${kib} KiB, and the limit for a lesson file is ${max} KiB.`,
    unreadable: (file: string, reason: string): string => `${file} ${reason}.`,
    empty: (file: string): string => `${file} is empty.`,
    noObject: (file: string): string => `${file} is not a lesson file: it must contain one JSON object.`,
    syntax: (file: string, line: number, column: number, cause: string): string =>
      `${file} is not valid JSON. Line ${line}, column ${column}: ${cause}.`,
    unexpected: 'unexpected text; names and strings need straight double quotes',
    syntaxCauses: SYNTAX_CAUSES,
  },
  link: {
    damaged:
      'This lesson link is incomplete or damaged. Copy the whole link, or ask for the lesson as a file.',
    newer:
      'This link was made by a newer release of Quorum Call. Reload the page. If that does not help, ask your teacher to update this site or to share a new link.',
    tooLarge: (max: number): string => `The lesson in this link is larger than the limit of ${max} KiB.`,
  },

  interview: 'Interview questions',
  interviewLead: 'What you may be asked about distributed systems, with good answers.',
  interviewClass: (code: string): string => `Where class ${code} has tried it, its own run is the evidence.`,
  answer: 'A good answer',
  evidence: 'What happened in this class',
  play: 'Start',
  notTried: 'This class has not tried it yet.',
} as const;
