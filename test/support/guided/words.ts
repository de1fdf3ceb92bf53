import { listText } from '../../../shared/describe/lists.ts';

/** The suggested moves. The class may see these on a mirrored screen, so they give no outcome away. */
export const guidanceWords = {
  nodes: (nodes: readonly string[]): string => (nodes.length > 2 ? `${nodes.length} nodes` : listText(nodes)),
  cut: {
    label: (from: string, to: string): string => `Cut ${from} from ${to}`,
    hint: 'Let the class write a little, then partition the network.',
    again: 'The class has seen this partition through. Drag back to discuss it.',
  },
  electing: 'A side is electing a leader. This takes a few seconds.',
  write: {
    both: 'both sides',
    label: (where: string): string => `Write on ${where}`,
    hint: (where: string): string => `Ask students on ${where} to write, or do it for them.`,
  },
  pending: 'A write is still waiting for its answer.',
  heal: { label: 'Heal the partition', hint: 'Have the class raise their phones and compare, then heal.' },
  retransmitting: (seconds: number): string =>
    `Messages that the partition held up will be sent again in ${Math.max(1, seconds)} s.`,
  catchingUp: 'The replicas are catching up.',
  read: {
    label: (key: string): string => `Read ${key} on each side`,
    hint: 'Some systems repair a copy only when somebody reads it.',
  },
  merge: 'Let every student propose a result, then write the class’s choice.',
  restore: { label: 'Bring the nodes back', hint: 'Let the class try a write first.' },
} as const;
