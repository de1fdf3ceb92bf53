import { listText } from '../../describe/lists.ts';

/* The guide's questions and their rulings are stored with the class and exported, so they stay English. */

export const questionWords = {
  whoCanWrite: 'During the partition, which writes will be confirmed?',
  only: (side: string): string => `Only those on ${side}`,
  both: 'Those on both sides',
  neither: 'None',
  whatHealDoes: (key: string): string => `What will the heal do to the copies of “${key}”?`,
  outcomes: {
    adopted: 'Only one side confirmed writes, and the other catches up',
    overwritten: 'One side overwrites what the other confirmed',
    conflict: 'More than one version is kept',
    combined: 'Both sides’ confirmed writes merge into one version',
    diverged: 'Nothing: the copies stay different',
  },
} as const;

export const servedWords = {
  cuts: (links: readonly string[]): string =>
    `The ${links.length === 1 ? 'link' : 'links'} ${listText(links)} ${links.length === 1 ? 'is' : 'are'} cut.`,
  flapping: 'at times',
  partly: 'in part',
  leader: 'The leader',
  storedIn: (key: string, groups: readonly string[]): string => `“${key}” is stored in ${listText(groups)}.`,
  writesTo: (key: string): string => `Every group writes “${key}”.`,
  whoIsServed: 'Which groups will have a write confirmed?',
  everyGroup: 'Every group',
  allExcept: (group: string): string => `All except ${group}`,
  severalUnserved: 'Two or more groups will not',
  noneOfThese: 'None of these answers',
  allConfirmed: 'Every group had a write confirmed while the links were cut.',
  noneConfirmed: (groups: readonly string[]): string =>
    `No write was confirmed in ${listText(groups)} while the links were cut.`,
} as const;

export const layoutWords = {
  sizes: (a: string, onA: number, b: string, onB: number): string =>
    `${a} has ${onA} ${onA === 1 ? 'node' : 'nodes'} and ${b} has ${onB}.`,
  shares: (what: string, a: string, onA: number, b: string, onB: number): string =>
    `Of the ${what}, ${a} has ${onA} and ${b} has ${onB}.`,
  place: (what: string, side: string): string => `${what} is on ${side}.`,
  voters: 'voting nodes',
  replicas: (key: string): string => `replicas of “${key}”`,
  owner: (key: string): string => `The node for “${key}”`,
  primary: 'The primary',
} as const;

/** Why an answer is right, or why none is. */
export const whyWords = {
  voters: (count: number, isEveryNode: boolean): string =>
    `${count} ${isEveryNode ? 'nodes' : 'voting nodes'}`,
  majority: (side: string, count: number, all: string, other: string, others: number): string =>
    `${side} has ${count} of ${all}, a majority. ${other} has ${others}, too few to confirm a write.`,
  noMajority: (all: string): string => `Neither side has a majority of the ${all}.`,
  independent: 'So neither side needs the other, and both stay available.',
  confirmedOn: (sides: readonly string[]): string =>
    `${sides.length === 2 ? 'Both sides' : sides.length === 1 ? `Only ${sides.join()}` : 'Neither side'} confirmed a write.`,

  adopted: (side: string): string =>
    `Only ${side} confirmed writes during the partition, so there was no conflict to resolve.`,
  lateWrites: 'An unconfirmed write can still arrive late and take effect.',
  overwritten: (winner: string, loser: string): string =>
    `At the heal, ${winner}’s version won over the one that ${loser} had confirmed.`,
  discarded: (side: string): string => `The copy that won lacks writes that ${side} had confirmed.`,
  oneVersion: 'Both sides confirmed writes, but only one version can stay.',
  conflict: 'Neither side had seen the other’s writes, so the versions stay until somebody merges them.',
  combined: 'So the changes of both sides ended up in one version.',
  diverged: 'A minute after the heal, the copies still differ unless somebody writes again.',

  nobodyWrote: (sides: readonly string[]): string =>
    `Nobody on ${sides.join(' or ')} wrote during the partition.`,
  electing: (side: string): string => `${side} had not elected a leader yet.`,
  unconfirmed: (side: string): string =>
    `${side} was available, but none of its writes had been confirmed yet.`,
  nodesDown: (side: string): string => `A node on ${side} went down after the question was asked.`,
  ownOptions: (side: string): string =>
    `The writes on ${side} set their own options, so the question’s rule did not apply.`,
  otherPartition: 'The network was not partitioned into the two sides that the question is about.',
  alreadyHealed: 'The network had already healed when the question was asked.',
  partlyHealed: 'The sides changed before the network had fully healed.',
  indistinguishable: 'One side already held the result, so overwriting and merging look the same.',
  tooLarge: 'Replaying this run took more time or memory than the server allows.',
  staleChoices: 'The heal kept a write that was not among the choices.',
} as const;
