import type { SendFailure } from '../../../net/send-with-retry.ts';

export const paintWords = {
  notSent: (failure: SendFailure): string =>
    failure.code === 'refused' ? failure.message : 'That was not sent in time.',
  merge: {
    title: 'Who keeps this cell?',
    text: 'It was promised to each of them. Whoever you don’t choose loses it.',
    repeat: 'Two people merged it differently at once, so it conflicts again.',
    mine: 'Me',
    other: (group: string): string => `A painter in ${group}`,
  },
} as const;
