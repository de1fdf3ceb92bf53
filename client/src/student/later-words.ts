/** Words of what a phone fetches only when it shows it: they stay out of the page that everybody waits for. */
export const later = {
  merging: {
    title: (key: string) => `Merge ${key}`,
    text: 'Your node first reads every value, and then writes yours.',
    union: 'Keep all of them',
    edit: 'Or write something new',
    items: 'Items to keep',
    write: 'Write the merged value',
    runs: 'Merging…',
    failed: 'Not merged: an operation did not end ok. See “Your operations”.',
  },
  gone: {
    useHere: 'Use it here',
    joinAgain: 'Join again',
    comeBack: 'Come back',
    toStart: 'Go to the start',
  },
  menuTitle: 'Your place',
  rename: 'Your name',
  renameDo: 'Rename',
  renamed: (name: string) => `Your name is ${name}.`,
  leave: 'Leave the classroom',
  leaveText: 'A bot takes over your node. You can join again, perhaps as another node.',
  keepAwake: 'This browser cannot keep the screen on here. Set it to stay on, or touch it now and then.',
  watchReplay: 'Watch the replay',
} as const;
