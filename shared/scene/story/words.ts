export const storyWords = {
  set: { write: 'write set', read: 'read set' },
};
