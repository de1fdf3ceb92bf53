import type { Fact } from '../../../../shared/teaching/fact.ts';
import type { Measure } from '../../../../shared/teaching/measure.ts';
import type { Question } from '../../../../shared/teaching/question.ts';

/** What a class can be asked to make happen, in any system and with any workload. */
export const GOALS = {
  stale: { mishap: 'stale read' },
  lost: { mishap: 'lost acknowledged write' },
  several: { mishap: 'concurrent values' },
  refused: { ops: { class: 'fail' } },
  open: { ops: { class: 'info' } },
} as const satisfies Record<string, Fact>;
export type GoalName = keyof typeof GOALS;

/** Numbers that any run gives. */
export const MEASURES = {
  ok: { ops: { phase: 'during', class: 'ok' } },
  failed: { ops: { phase: 'during', class: ['fail', 'info'] } },
  share: { share: { phase: 'during' } },
  slowest: { took: {} },
  divergence: { divergence: true },
} as const satisfies Record<string, Measure>;
export type MeasureName = keyof typeof MEASURES;

/** What an instructor has typed, as far as they have. */
export type QuestionDraft = {
  readonly kind: 'choice' | 'number' | 'goal';
  readonly text: string;
  readonly choices: readonly string[];
  readonly min: string;
  readonly max: string;
  readonly within: string;
  /** 'none': nobody is right or wrong. */
  readonly measure: MeasureName | 'none';
  readonly unit: string;
  readonly goal: GoalName;
};

/** The question that a draft makes; null while something is missing or wrong in it. */
export function questionFrom(draft: QuestionDraft): Question | null {
  const text = draft.text.trim();
  if (text === '') return null;
  if (draft.kind === 'goal') return { text, goal: GOALS[draft.goal] };
  if (draft.kind === 'choice') {
    const choices = draft.choices.map((choice) => choice.trim()).filter((choice) => choice !== '');
    return choices.length < 2 ? null : { text, choices: choices.map((choice) => ({ text: choice })) };
  }
  const [min, max, within] = [draft.min, draft.max, draft.within].map(wholeIn);
  if (min === undefined || max === undefined || within === undefined || !(min < max) || !(within >= 0))
    return null;
  const unit = draft.unit.trim();
  const of = draft.measure === 'none' ? {} : { of: MEASURES[draft.measure] };
  return { text, number: { min, max, within, ...of, ...(unit === '' ? {} : { unit }) } };
}

/** NaN where a text is no whole number from 0 to a million. */
function wholeIn(text: string): number {
  return /^\d{1,6}$/.test(text.trim()) ? Number(text) : NaN;
}
