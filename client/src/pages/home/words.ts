import { counted } from '../../text/format.ts';

/** Words of a lesson's preview. */
export const previewWords = {
  unknown: 'There is no such lesson',
  unknownText: 'Check the address, or choose a lesson from the list.',
  position: (unit: string, position: number, count: number): string =>
    `${unit}, lesson ${position} of ${count}`,
  needs: (minutes: number, system: string, nodes: number): string =>
    `${counted(minutes, { one: 'minute', other: 'minutes' })} · ${system} · clusters of ${counted(nodes, { one: 'node', other: 'nodes' })}`,
  teach: 'Start',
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
