import { counted } from '../../text/format.ts';

/** Words of “Make this a lesson”. */
export const fromRunWords = {
  preparing: 'Bots are playing your run…',
  failed: 'Couldn’t load this run. Check your connection and try again.',
  impossible: (reason: string): string => `This run cannot be turned into a lesson: ${reason}`,
  noRequests: 'Nobody has sent a request yet. Send some, cause a fault, and try again.',
  taken: (steps: number): string =>
    `The lesson has ${counted(steps, { one: 'step', other: 'steps' })} from this run and a first question, which you can change. Students’ names are not copied.`,
  leftOut: (count: number): string =>
    `${counted(count, { one: 'step was', other: 'steps were' })} left out to keep it short, so it may turn out differently.`,
  shortened: 'Pauses of more than a minute were shortened.',
  open: 'Open in the editor',
  lesson: {
    title: (system: string, hasFault: boolean): string =>
      hasFault ? `A fault in ${system}` : `Requests to ${system}`,
    question: (isDuring: boolean): string =>
      isDuring ? 'Which of the requests sent during the fault succeed?' : 'Which of the requests succeed?',
    choices: ['All of them', 'Only some of them', 'None of them'],
    decides: 'The replies that the requests received.',
    hint: 'Ask the students who sent the requests what they saw.',
    interview: (system: string): string => `What happens to requests in ${system} when something fails?`,
  },
} as const;
