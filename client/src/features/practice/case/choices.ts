import type { Snippet } from 'svelte';
import type { Answer, Item, Skill } from '#shared/practice/skill.ts';

/** The state of a case's choices, which its figure forwards to each `Choice`. */
export type Choices = {
  readonly form: Skill['form'];
  /** Null while nothing is chosen. Empty for "none of them". */
  readonly chosen: Answer | null;
  /** Null until the case is answered. */
  readonly key: Answer | null;
  /** The item whose reason is shown. */
  readonly explained: Item | null;
  /** Absent where the choices are only shown. */
  readonly ontap?: (item: Item | null) => void;
  /** Follows each choice's content, such as how many of a class chose it. */
  readonly annotation?: Snippet<[Item | null]>;
};

export type Mark = 'right' | 'wrong' | 'missed' | 'answer';

/** Whether an answer includes an item. The item `null` stands for "none of them". */
export function includesItem(answer: Answer | null, item: Item | null): boolean {
  return answer !== null && (item === null ? answer.length === 0 : answer.includes(item));
}

/** The choice after a tap. "None of them" and the items exclude each other. */
export function toggled(form: Skill['form'], chosen: Answer | null, item: Item | null): Answer | null {
  if (item === null) return includesItem(chosen, null) ? null : [];
  if (form === 'one' || chosen === null) return [item];
  if (!chosen.includes(item)) return [...chosen, item];
  return chosen.length === 1 ? null : chosen.filter((other) => other !== item);
}

/** Null before the answer, and for an item that was rightly left out. */
export function markOf({ form, chosen, key }: Choices, item: Item | null): Mark | null {
  if (key === null) return null;
  if (includesItem(chosen, item)) return includesItem(key, item) ? 'right' : 'wrong';
  if (!includesItem(key, item)) return null;
  return form === 'one' ? 'answer' : 'missed';
}
