import type { OwnGoal } from '#shared/teaching/slide.ts';
import { formatList } from '#shared/text/lists.ts';

/** Text of a lesson's own screen on a phone. */
export const screenWords = {
  joined: 'You’re in.',
  lobby: 'The lesson starts soon. Keep this page open.',
  youAre: 'You are',
  node: (node: string): string => `Node ${node}`,
  nodeText: (node: string, nodes: number): string =>
    nodes === 1
      ? `Your phone plays ${node}, the only server.`
      : `Your phone plays ${node}, one of ${nodes} nodes in a cluster.`,

  watch: 'Watch your node.',
  turnAhead: 'Your turn is coming up.',
  given: 'Given:',
  you: (node: string): string => `${node} (you)`,
  yourRequest: 'Your request',
  lastRequest: 'Last request at your node',
  keptFor: (key: string, node: string): string => `${key}, kept for ${node}`,
  unconfirmed: (value: string, key: string | null): string =>
    `${key === null ? '' : `${key}: `}“${value}?” Your node has stored it, but has not seen it confirmed.`,
  readDiffers:
    'Your copy differs from the answer: the read asked other nodes, or the copy has changed since.',

  review: 'Looking back',
  takeaway: 'What to remember',
  revision: 'Revision page',
  onWall: (run: string | null): string => (run === null ? 'On the wall' : `On the wall: ${run}`),

  /** `team`: its name; null if the class has only one. */
  teammates(count: number, names: readonly string[], team: string | null): string {
    if (count === 0) return 'You are the only student in your team, so your vote decides.';
    const unnamed = count - names.length;
    if (names.length > 0)
      return `You decide with ${formatList([...names, ...(unnamed > 0 ? [`${unnamed} more`] : [])])}.`;
    if (team === null) return 'The whole class is one team.';
    const others = count === 1 ? 'one other student, whose phone says' : `${count} others, whose phones say`;
    return `You decide with ${others} “${team}” at the top.`;
  },

  /** The others in a student's cluster, group by group. */
  partners({ partners, hasStandIns }: OwnGoal): string {
    if (partners.length === 0)
      return hasStandIns
        ? 'Your partner is a bot, which has made its move.'
        : 'You are the only student in your cluster.';
    const groups = [...new Set(partners.map(({ group }) => group))].map((group) => {
      const names = partners
        .filter((partner) => partner.group === group)
        .map(({ name, node }) => (name === null ? node : `${name} (${node})`));
      return group === null ? formatList(names) : `${formatList(names)} in ${group}`;
    });
    return `Work with ${groups.join('; ')}.`;
  },

  inside: 'Inside your node',
  freePlay: 'Free play',
  predictions: 'Predictions',
  score: (right: number, of: number): string => `${right}/${of}`,
} as const;
