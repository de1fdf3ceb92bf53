import type { Arrangement, PairState } from './groups.ts';
import { counted } from '../../../text/format.ts';

/** Text for the Groups tab. */
export const groupWords = {
  title: 'Groups',
  arrange: 'Quick arrange',
  arrangements: {
    whole: 'All together',
    halves: 'Two halves',
    majority: 'Majority and minority',
    thirds: 'Three sides',
  } satisfies Record<Arrangement, string>,
  create: 'New group',
  createButton: 'Create',
  numberedName: (number: number): string => `Group ${number}`,
  taken: (name: string): string => `A group named ${name} already exists.`,
  count: (count: number): string => counted(count, { one: 'node', other: 'nodes' }),
  empty: 'empty: add a node…',
  putInto: (name: string): string => `Add a node to group ${name}`,
  hide: 'Hide',
  hideNamed: (name: string): string => `Hide group ${name}`,
  hint: 'Drag a node between groups in the picture. With a keyboard, select it and press Shift and an arrow key, or use “Move to” under Node.',
  links: 'Links between groups',
  pair: {
    up: 'up',
    cut: 'cut',
    there: 'one-way cut →',
    back: 'one-way cut ←',
    partly: 'partly cut',
  } satisfies Record<PairState, string>,
  cut: 'Cut',
  heal: 'Heal',
  cutNamed: (a: string, b: string): string => `Cut ${a} from ${b}`,
  healNamed: (a: string, b: string): string => `Heal ${a} and ${b}`,
  moveTo: 'Move to group',
} as const;
