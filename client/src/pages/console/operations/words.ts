/** Text for the Operations tab. */
export const listWords = {
  none: 'No operations yet. Students read and write from their devices, and you can run an operation at any node under Node.',
  at: 'At',
  node: 'Node',
  asked: 'Operation',
  outcome: 'Outcome',
  answer: 'Response',
  latency: 'Latency',
  sinceSides: (time: string): string => `since the partition last changed, at ${time}`,
  sinceStart: 'since the start',
} as const;
