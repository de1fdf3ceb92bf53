import { counted } from '../../text/format.ts';

/** Words of the start page. */
export const home = {
  lead: 'A class becomes a cluster.',
  text: 'Teach the CAP theorem by acting it out. Every student’s phone is one node of a database. The class paints one picture, and you cut the network.',
  start: 'Start the live class',
  startText: (minutes: number): string =>
    `${minutes} minutes, and no accounts. No class here? Bots will paint.`,
  pages: 'Pages',
  guide: 'Teacher’s guide',
  editor: 'Lesson editor',
  challenges: 'Coding challenges',
  joinLink: 'Join a class',
  course: 'The course: three classes of 50 minutes',
  classes: [
    'The live class, and then two short lessons that explain what happened.',
    'Students judge whether a database’s answers are consistent, and build quorums of their own.',
    'Students merge conflicting writes. Then they design a shop, and see what each choice costs.',
  ],
  choose: 'See the lessons',
  homework: 'Set homework',
  homeworkTitle: 'The core course as homework',
  homeworkText:
    'The lesson Box office takes the place of the live class. To set a single lesson, open its preview.',
  alone: 'On your own',
  revision: 'Revision page',
  aloneLesson: 'Play Box office',
  aloneFree: 'Experiment alone',
  noServer: 'Joining and teaching need a server',
  noServerText:
    'This site is a static copy of Quorum Call, so it cannot host a live class. To join one, use the address that your teacher shows. Everything else works here.',
  open: 'Open a classroom',
  rounds: 'Start at a round of the live class',
  custom: 'Or choose any system and workload',
  lessons: 'Give a lesson',
  lessonsAlone: 'Lessons',
  lessonsText: 'Students predict, run the experiment on their phones, and see who was right.',
  free: 'Other rounds and systems',
  recent: 'Your recent classrooms',
  recentOpened: (when: string) => `opened ${when}`,
  forget: 'Forget this classroom on this device',
  more: 'More',
  write: 'Write a lesson',
  recordings: 'Recordings',
  replay: 'Replay a file',
  check: 'Test my connection',
} as const;

export const demoWords = {
  title: 'A round of the live class, played by bots',
  failed: 'Couldn’t load the demonstration. Reload the page to try again.',
  cut: 'Cut it again',
  heal: 'Heal the partition',
  painting: {
    text: 'The first to paint a cell keeps it.',
    detail: 'But the network is cut, and each side paints its own copy.',
  },
  healing: { text: 'The network is back.', detail: 'The nodes compare their copies. The later stroke wins.' },
} as const;

export const previewWords = {
  all: 'All lessons',
  unknown: 'There is no such lesson',
  unknownText: 'Check the address, or choose a lesson from the list.',
  position: (unit: string, position: number, count: number): string =>
    `${unit}, lesson ${position} of ${count}`,
  needs: (minutes: number, system: string, nodes: number): string =>
    `${counted(minutes, { one: 'minute', other: 'minutes' })} · ${system} · clusters of ${counted(nodes, { one: 'node', other: 'nodes' })}`,
  teach: 'Teach this lesson',
  edit: 'Edit a copy',
  print: 'Print this page',
  download: 'Download the lesson file',
  goal: 'Goal',
  goalText: (goal: string): string => `Afterwards, students can ${goal}.`,
  prerequisites: 'Prerequisites',
  noPrerequisites: 'None. This can be a class’s first lesson.',
  question: 'The question',
  number: (min: number, max: number, unit: string): string =>
    `Students enter a number from ${min} to ${max}${unit === '' ? '' : ` (${unit})`}.`,
  steps: 'Steps',
  playing: 'Bots are playing the lesson…',
  slides: {
    lobby: 'Students join.',
    question: 'The class predicts.',
    result: 'The result.',
    apply: 'The closing question.',
    'apply-result': 'Its answer.',
    summary: 'Summary.',
  } as Readonly<Record<string, string | undefined>>,
  fork: 'The class votes on what is played next:',
  branch: (option: string): string => `If the class chooses “${option}”:`,
  rest: 'The slides that discuss the result are below, with the answer.',
  answer: 'The answer and teaching notes',
  answerText: 'Open this before printing if you want it on paper.',
  right: 'Right answer',
  why: 'Why',
  hint: 'For the teacher',
  notes: 'Teaching notes, slide by slide',
  say: 'Say',
  closing: 'Closing question',
  interview: 'Interview question',
} as const;
