import { sacrificeOf, type Comparison, type Costs } from '../../../../shared/canvas/comparison.ts';
import { cellCount, cellsWere, strokeCount, strokesWere } from '../../../../shared/canvas/words.ts';
import type { QuestionView } from '../../text/questions.ts';
import type { MarkKind } from '../../diagrams/canvas/marks.ts';

/** The systems of the ready set-ups, by what they do. */
const POLICIES: Readonly<Record<string, string | undefined>> = {
  etcd: 'Wait for a majority',
  'last-write-wins': 'Last write wins',
  'vector-clock': 'Keep both versions',
};

export const canvasWords = {
  policy: (system: string, title = system): string => POLICIES[system] ?? title,
  system: 'System:',
  replaying: 'Replaying your strokes on three systems…',
  failed: 'The strokes could not be replayed.',
  title: (strokes: number): string =>
    `Your last round of ${strokeCount(strokes)}, replayed on all three systems`,
  theorem: 'CAP: in a partition, turn somebody away or risk a broken promise.',
  inconclusive: 'These strokes did not force every system to choose.',
  sacrifice: {
    availability: 'Gave up availability',
    consistency: 'Gave up consistency',
    none: 'The cut cost it nothing here',
  },
} as const;

export function showsTheorem({ runs }: Comparison): boolean {
  return runs.every((run) => sacrificeOf(run) !== null);
}

/** A system's largest cost. */
export function costOf({ errors, delayed, lost, conflicts, promisedTwice }: Costs): {
  kind: MarkKind;
  text: string;
} {
  if (conflicts > 0) return { kind: 'conflicting', text: `${cellCount(conflicts)} disputed` };
  if (lost > 0) return { kind: 'lost', text: `${lost} confirmed, then lost` };
  if (promisedTwice > 0) return { kind: 'twice', text: `${cellCount(promisedTwice)} promised twice` };
  if (errors > 0)
    return {
      kind: 'error',
      text: delayed > 0 ? `${errors} failed, ${delayed} waited` : `${errors} turned away`,
    };
  return delayed > 0
    ? { kind: 'waiting', text: `${delayed} had to wait` }
    : { kind: 'kept', text: 'All answered, none lost' };
}

export function controlText({ runs }: Comparison): string {
  const most = (cost: keyof Costs): number => Math.max(...runs.map(({ control }) => control[cost]));
  const answers =
    most('errors') === 0
      ? 'all three answered everybody'
      : `at most ${strokesWere(most('errors'))} turned away`;
  const promises =
    most('promisedTwice') === 0
      ? 'no cell was promised twice'
      : `at most ${cellsWere(most('promisedTwice'))} promised twice`;
  return `Replayed without the partition, ${answers}, and ${promises}.`;
}

/** Null until the prediction is graded. */
export function predictionText({ is, choices, right, counts, why }: QuestionView): string | null {
  if (is !== 'graded') return null;
  const votes = counts?.at(-1) ?? [];
  const voters = votes.reduce((sum, count) => sum + count, 0);
  const place = right?.findIndex((clusters) => clusters > 0 && clusters === Math.max(...right)) ?? -1;
  if (voters === 0) return null;
  return place === -1 ? why : `${votes[place] ?? 0} of ${voters} predicted it: ${choices[place] ?? ''}.`;
}
