import { locationOf } from '../../../../../shared/classroom/recording-id.ts';
import { counted, plural } from '../../../text/format.ts';
import type { SeatingPreview } from './next-act.ts';
import { formatCommaList } from '../../../text/lists.ts';

const PEOPLE = { one: 'student', other: 'students' };
const NODES = { one: 'node', other: 'nodes' };

/** Text for acts, clusters and overflow. */
export const actWords = {
  next: 'Change system',
  start: 'Start this system',
  custom: 'Or choose any system and workload',
  starting: 'Starting…',
  text: 'The class moves to a new cluster; nobody has to rejoin. This run’s recording is kept.',
  /** The tab with the results of finished acts. */
  results: 'Acts so far',

  seatingPreview: ({ people, waiting, clusters, keeps, nodes }: SeatingPreview): string => {
    const sentences = [
      people === 0
        ? 'Nobody has joined yet, so bots play every node.'
        : keeps
          ? `${counted(people, PEOPLE)} ${plural(people, { one: 'keeps a node', other: 'keep their nodes' })}.`
          : `${counted(people, PEOPLE)} ${plural(people, { one: 'moves', other: 'move' })} to the next act, on different nodes if necessary.`,
    ];
    if (clusters > 1) sentences.push(`There are ${clusters} clusters with ${nodes} nodes in total.`);
    if (people > nodes) sentences.push(`Some students will share: there are ${counted(nodes, NODES)}.`);
    else if (waiting > 0 && people + waiting <= nodes)
      sentences.push(
        `There is also room for ${plural(waiting, { one: 'the student who is waiting', other: `the ${waiting} who are waiting` })}.`,
      );
    return sentences.join(' ');
  },

  crowd: {
    waiting: (count: number): string => `${count} waiting for a free node.`,
    welcome: 'They can join now.',
    sharing: (people: number, nodes: number): string =>
      `${counted(people, PEOPLE)} share ${counted(nodes, NODES)}.`,
    share: 'Let them share nodes',
    grow: 'Add more clusters',
    more: 'Restart with more nodes',
  },

  clusters: {
    title: 'Clusters',
    number: (number: number): string => `Cluster ${number}`,
    students: (count: number): string => counted(count, PEOPLE),
    paused: 'paused',
    ended: 'ended',
    onWall: 'on the wall',
    writes: { ok: 'ok', refused: 'failed', lost: 'lost' },
    reach: 'Send commands to',
    all: 'All clusters',
    one: 'This one',
    wall: 'The wall shows',
    allOnWall: 'All',
    oneOnWall: 'This one',
    both: 'Two side by side',
  },

  /** For a command that only some clusters refused. */
  notEverywhere: (refused: readonly { readonly cluster: string; readonly message: string }[]): string => {
    const numbers = refused.map(({ cluster }) => locationOf(cluster).cluster);
    const reason = refused[0]?.message.replace(/^[\w.]+: /, '') ?? '';
    return `Failed in ${plural(numbers.length, { one: 'cluster', other: 'clusters' })} ${formatCommaList(numbers.map(String))}: ${reason}.`;
  },
} as const;
