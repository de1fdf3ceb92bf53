/** Text around decisions on a phone. The decisions themselves are worded in `text/decisions.ts`. */
export const turnWords = {
  yourDecision: 'Your decision',
  secondsLeft: (seconds: number): string => `${seconds} s`,
  timeLeft: 'Time left',
  noLimit: 'No time limit',
  paused: 'Paused',
  sending: 'Sending…',
  retrying: 'Not sent yet. Trying again…',

  ready: 'Get ready.',
  readyText: 'Your next decision will appear here.',
  waiting: 'Waiting for the others in your team to decide.',
  played: 'You’re done for now.',
  problems: {
    late: 'Too late: that decision had already been made.',
    missed: 'That decision was made without you.',
  },

  sittingOut: 'You missed two decisions in a row.',
  sittingOutText: 'Your node decides by itself until you tap anywhere.',
  rejoin: 'I’m back',
  rejoinFailed: 'Couldn’t reach the server. Tap again.',

  yourMoves: 'Your moves',
  loading: 'Replaying your moves…',
  noMoves: 'Your node had nothing to decide.',
  you: 'You',
  rule: 'Your node',
  did: (who: string, what: string): string => `${who} ${what}.`,
  caused: (damage: string): string => `Result: ${damage}`,
  nearby: (damage: string): string => `In the end: ${damage}`,
  queued: (count: number): string => `${count} more after this one`,
  total: (points: string): string => `Points so far: ${points}`,
} as const;
