export const sequenceWords = {
  set: { write: 'write set', read: 'read set' },
};
