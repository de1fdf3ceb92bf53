/** Text of free play on a phone. */
export const playWords = {
  copy: 'Your copy',
  copyOf: (key: string, versions: number, fromRead: boolean): string =>
    `${fromRead ? 'Your last read' : 'Your copy'} of “${key}”${versions > 1 ? `: ${versions} versions` : ''}`,
  nothing: 'Nothing on your node yet',
  elsewhere: 'Other nodes store this data. Press Read to see it.',
  more: (count: number): string => `+${count}`,
  hears: (heard: number, others: number): string =>
    heard === others
      ? 'You hear every other node'
      : `You just heard from ${heard} ${heard === 1 ? 'node' : 'nodes'}`,
  hearsLeader: (leader: string): string => `You hear your leader, ${leader}`,
  silent: (count: number): string => `No answer from ${count} ${count === 1 ? 'node' : 'nodes'}`,
  quiet: 'No recent messages from other nodes',
  noAnswer: 'no answer',
  earlier: 'Earlier: ',
  lost: (count: number): string =>
    count === 1 ? 'Your write was lost' : `${count} of your writes were lost`,
  hint: 'Send a request, then compare phones with your neighbours.',
  reserved: 'Conflict! The class will merge it together.',
  mergeStarted: 'Propose how to merge the conflict.',
  back: 'Back to your copy',
} as const;
