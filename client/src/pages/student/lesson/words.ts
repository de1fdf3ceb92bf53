/** Text of a lesson on a phone. */
export const lessonWords = {
  joined: 'You’re in.',
  lobby: 'The lesson starts soon. Keep this page open.',
  lookUp: 'Look at the wall.',
  youAre: 'You are',
  node: (node: string): string => `Node ${node}`,
  nodeText: (node: string, nodes: number): string =>
    nodes === 1
      ? `Your phone plays ${node}, the only server.`
      : `Your phone plays ${node}, one of ${nodes} nodes in a cluster.`,

  watch: 'Watch your node.',
  turnAhead: 'Your turn is coming up.',

  yourTurn: 'Your turn',
  defaultPrompt: 'Tap the button to send your request.',
  sending: 'Sending…',
  retrying: 'Not sent yet. Trying again…',

  yourRequest: 'Your request',
  lastRequest: 'Last request at your node',

  inside: 'Inside your node',
  freePlay: 'Try things yourself',
  back: 'Back to the lesson',
  predictions: 'Predictions',
  score: (right: number, of: number): string => `${right}/${of}`,
} as const;
