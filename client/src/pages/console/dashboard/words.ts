import { counted } from '../../../text/format.ts';

/** Text for the dashboard. */
export const dashboardWords = {
  freePlay: 'Free play',
  students: (count: number): string => counted(count, { one: 'student', other: 'students' }),
  cluster: (number: number, count: number): string => `cluster ${number} of ${count}`,
  server: (name: string): string => `on ${name}`,
  pace: (pace: string): string => `pace ${pace}`,
  locked: 'locked',
  pause: 'Pause time',
  resume: 'Resume time',
  cut: 'Cut the network',
  heal: 'Heal the network',
  merge: 'Merge together',
  write: 'Write the class’s choice',
  guide: 'Guide',
  joinAt: 'Students join at',
  ended: {
    title: 'The class has ended',
    text: 'The replay tells the story of the class. Its report and downloads are there too.',
  },
} as const;
