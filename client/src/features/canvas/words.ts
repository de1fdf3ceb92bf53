import type { QuestionView } from '../../text/questions.ts';
import { policyName } from './comparison/comparison-text.ts';

export const canvasWords = {
  policy: (system: string, title = system): string => policyName(system) ?? title,
  system: 'System:',
} as const;

/** Null until the prediction is graded. */
export function predictionText({ is, choices, right, counts, why }: QuestionView): string | null {
  if (is !== 'graded') return null;
  const votes = counts?.at(-1) ?? [];
  const voters = votes.reduce((sum, count) => sum + count, 0);
  const place = right?.findIndex((clusters) => clusters > 0 && clusters === Math.max(...right)) ?? -1;
  if (voters === 0) return null;
  return place === -1 ? why : `${votes[place] ?? 0} of ${voters} predicted it: ${choices[place] ?? ''}.`;
}
