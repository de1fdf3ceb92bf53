/** The large button and the guide on the canvas. The class may see these, so they give no outcome away. */
export const roundWords = {
  start: {
    label: 'Start painting',
    hint: 'Open the wall, and start once the class has joined. Latecomers can join at any time.',
  },
  startAlone: {
    label: 'Start with bots',
    hint: 'Open the wall, and let the students join. Or try it alone: bots will paint.',
  },
  predict: { label: 'Next: predict', hint: 'Let everybody paint a cell or two.' },
  cut: { label: 'Cut the network', hint: 'The cut closes the vote, and everybody gets new strokes.' },
  heal: { label: 'Heal the network', hint: 'Ask somebody on each side what their phone says. Then heal.' },
  catchingUp: { label: 'Catching up…', hint: 'The nodes are exchanging what they missed.' },
  reveal: {
    label: 'Reveal',
    hint: 'Ask: who was told “yours”? Keep your hands up, and look at your phones.',
  },
  revealAnyway: { label: 'Reveal anyway', hint: 'Some systems repair a copy only when somebody reads it.' },
  again: { label: 'Another round', hint: 'Give the class time to paint between the cut and the heal.' },
  merge: { label: 'Merge together', hint: 'Every phone gets a disputed cell, and chooses who keeps it.' },
  mergeRest: {
    label: 'Merge the rest by rule',
    hint: 'Let the class choose. The rule gives each remaining cell to its first painter.',
  },
  merging: { label: 'Merging…', hint: 'Each cell goes to its first painter.' },
  compare: {
    label: 'Compare three systems',
    hint: 'Ask: could any rule have kept every promise and turned nobody away?',
  },
  comparing: {
    label: 'Replaying…',
    hint: 'The same strokes and faults run on each system, and again without faults.',
  },
  retry: { label: 'Try again', hint: 'The server could not finish the replays.' },
  end: { label: 'End class', hint: 'Ask: which system would you choose for concert seats? And for likes?' },
  discuss: 'Ask for a show of hands: whose phone is red? What did the system give up?',
  painted: (painters: number, students: number): string => `${painters} of ${students} have painted.`,
  picture: 'Picture',
  hide: (isHidden: boolean): string => (isHidden ? 'Show picture' : 'Hide picture'),
  clear: 'Clear picture',
  names: (areShown: boolean): string => `${areShown ? 'Hide' : 'Show'} names on the wall`,
  bots: 'Bots paint at the empty nodes',
} as const;
