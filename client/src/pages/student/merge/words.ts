/** Text of a merge on a phone. */
export const proposalWords = {
  title: (key: string, versions: number): string =>
    versions > 1 ? `${versions} versions of “${key}”. Make one.` : `Merge “${key}”`,
  items: 'Tick what should stay. Where the versions differ, somebody either added the item or removed it.',
  stake: (request: string): string => `You sent “${request}” and were told OK.`,
  undoesStake: 'This proposal would undo it.',
  value: 'Choose the value to keep.',
  version: (number: number): string => `Version ${number}:`,
  where: (numbers: readonly number[], of: number): string => {
    if (numbers.length === of) return of === 2 ? 'in both' : 'in all';
    return numbers.length === 1 ? `only in version ${numbers[0]}` : `in ${numbers.length} of ${of}`;
  },
  reading: 'Reading through your node…',
  noConflict: 'Your node does not see the conflict.',
  readAgain: 'Read again',
  propose: 'Propose this',
  change: 'Change my proposal',
  sending: 'Sending…',
  proposed: 'Proposed. Look at the wall.',
  changed: 'Not sent yet. Your earlier proposal still counts.',
  refused: 'That value is not part of this merge. Choose another one.',
} as const;
