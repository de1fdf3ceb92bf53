import { strToU8 } from 'fflate';
import * as v from 'valibot';
import { formatIssues } from '#shared/base/format-issues.ts';
import { isDeeper } from '#shared/base/json.ts';
import { isGradable } from '#shared/teaching/questions/question.ts';
import { t } from './messages.ts';
import { rowsOf, stepsOf } from './rows.ts';
import {
  PLAN_BYTES_MAX,
  PLAN_ROWS_MAX,
  PLAN_TITLE_MAX,
  PLAN_VERSION,
  TeachingPlan,
  type ItemOf,
  type PlanItem,
} from './teaching-plan.ts';

/** Far more than the conditions of any question need. */
const DEPTH_MAX = 20;
const QUOTED_NAME_MAX = 40;
const FIELDS_THAT_NAME_A_PART: readonly unknown[] = ['kind', 'part', 'skill'];

const Versioned = v.object({ version: v.number() });

/** The message says what is wrong with the plan and what to do. */
export class PlanError extends Error {
  override readonly name = 'PlanError';
}

/** Checks a plan from a link, from storage or from a request. Throws PlanError. */
export function parsePlan(value: unknown): TeachingPlan {
  if (!v.is(Versioned, value)) throw damaged('version: must be a number');
  if (value.version > PLAN_VERSION) throw new PlanError(t('error.newer'));
  if (isDeeper(value, DEPTH_MAX)) throw damaged(`maximum nesting depth: ${DEPTH_MAX}`);
  if (strToU8(JSON.stringify(value)).length > PLAN_BYTES_MAX) throw planTooLarge();
  const parsed = v.safeParse(TeachingPlan, value);
  if (!parsed.success) throw errorOf(parsed.issues);
  const { items } = parsed.output;
  for (const [index, item] of items.entries()) {
    const problem = problemOf(item, items.slice(0, index));
    if (problem !== null) throw damaged(`items.${index}.${problem}`);
  }
  if (rowsOf(parsed.output).length > PLAN_ROWS_MAX) throw tooManyRows();
  return parsed.output;
}

export function tooManyRows(): PlanError {
  return new PlanError(t('error.tooManyItems', { max: PLAN_ROWS_MAX }));
}

export function planTooLarge(): PlanError {
  return new PlanError(t('error.tooLarge', { max: PLAN_BYTES_MAX / 1024 }));
}

function damaged(detail: string): PlanError {
  return new PlanError(t('error.damaged', { detail }));
}

function errorOf(issues: readonly v.BaseIssue<unknown>[]): PlanError {
  const { type, input, path } = issues[0] ?? {};
  const keys = path?.map(({ key }) => key) ?? [];
  const field = keys.at(-1);
  if (type === 'max_length' && field === 'items') return tooManyRows();
  if (type === 'max_length' && field === 'title')
    return new PlanError(t('error.longTitle', { max: PLAN_TITLE_MAX }));
  const namesPart = keys.length === 3 && FIELDS_THAT_NAME_A_PART.includes(field) && type !== 'strict_object';
  if (namesPart && typeof input === 'string') {
    const name = input.slice(0, QUOTED_NAME_MAX);
    return new PlanError(t('error.unknownPart', { number: Number(keys[1]) + 1, name }));
  }
  return damaged(formatIssues(issues));
}

function problemOf(item: PlanItem, earlier: readonly PlanItem[]): string | null {
  if (earlier.some(({ id }) => id === item.id)) return 'id: is used twice';
  if (item.kind === 'round' && item.steps !== undefined && item.part !== 'live-class')
    return 'steps: only the live class has steps';
  if (item.minutes !== undefined && stepsOf(item).length > 1)
    return 'minutes: each step of the live class needs an item of its own to have minutes';
  if (item.kind === 'question' && !isKeyPossible(item)) return 'key: is not one of the possible answers';
  return null;
}

function isKeyPossible({ question, key }: ItemOf<'question'>): boolean {
  const { choices, number } = question;
  if (key === undefined) return true;
  if (isGradable(question)) return false;
  if (choices !== undefined) return key < choices.length;
  return number !== undefined && key >= number.min && key <= number.max;
}
