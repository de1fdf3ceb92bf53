import { counted } from '../../text/format.ts';

/** Words of the page that runs a class in one tab. */
export const soloWords = {
  starting: 'Starting…',
  about: (minutes: number): string => `About ${counted(minutes, { one: 'minute', other: 'minutes' })}`,
  notes: 'Teaching notes',
  waitedFor: 'Waiting for',
  steps: {
    label: 'Lesson controls',
    back: 'Back',
    open: { turn: 'Take your turn', vote: 'Answer the question', goal: 'Try it at your nodes' },
    hint: {
      turn: 'Tap a button on the phone',
      vote: 'Answer on the phone',
      goal: 'Send requests from the phones to reach the goal',
    },
  },
  phone: {
    ended: 'The class has ended.',
    noSeat: 'This phone has left the class. A bot plays its node.',
    joinAgain: 'Join again',
  },
  problem: {
    incomplete: 'It doesn’t name a lesson or a course that exists. Check that you copied the whole link.',
    elsewhere: 'This is open in another tab',
    elsewhereText:
      'It can run in only one tab at a time. Go back to that tab, or continue here from the last saved step.',
    useHere: 'Use it here',
    refused: 'This lesson can’t be played',
    refusedText: (reason: string): string => `Send this message to whoever gave you the link: ${reason}`,
    failed: 'Couldn’t start the lesson',
    failedText:
      'Check your connection and reload; saved progress is kept. If that doesn’t help, update your browser. Starting over deletes this run.',
    reload: 'Reload',
  },
} as const;
