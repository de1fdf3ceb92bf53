/** Words of what a phone fetches only when it shows it: they stay out of the page that everybody waits for. */
export const later = {
  merging: {
    title: (key: string) => `Merge ${key}`,
    text: 'Your node reads all the conflicting values, then writes your merged value.',
    union: 'Keep all of them',
    edit: 'Or write something new',
    items: 'Items to keep',
    write: 'Write the merged value',
    runs: 'Merging…',
    failed: 'The merge was not confirmed. See “Your operations”.',
  },
  gone: {
    useHere: 'Use it here',
    joinAgain: 'Join again',
    comeBack: 'Reconnect',
    toStart: 'Go to the home page',
  },
  menuTitle: 'Your seat',
  rename: 'Your name',
  renameDo: 'Rename',
  renamed: (name: string) => `Your name is ${name}.`,
  studentId: {
    hint: 'Only your instructor sees it. If you change it, your marks move to the new ID.',
    save: 'Save',
    saved: (id: string) => (id === '' ? 'Your ID was deleted.' : `Saved ${id}.`),
  },
  leave: 'Leave the classroom',
  leaveText: 'A bot takes over your node.',
  marksKept:
    'Your instructor keeps your marks. To add to them, join again with the same name and student ID.',
  switchStudent: 'Join as somebody else',
  switchText: (name: string) => `Not ${name}? Their marks will be kept.`,
  erase: {
    open: 'Erase my marks and leave',
    title: 'Erase your marks?',
    text: 'This permanently erases your name, your student ID and the marks that you have earned since you last joined. To erase earlier marks too, ask your instructor.',
    cancel: 'Keep my marks',
    confirm: 'Erase and leave',
  },
  keepAwake: 'This browser can’t keep the screen on. Set it to stay on, or touch it now and then.',
  watchReplay: 'Watch the replay',
} as const;
