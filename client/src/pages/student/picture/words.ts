export const pictureWords = {
  title: 'Your latest messages',
  you: (node: string): string => `${node} (you)`,
  silent: 'no answer',
  more: (count: number): string => `and ${count} more ${count === 1 ? 'node' : 'nodes'}`,
};
