import {
  hasNewLeader,
  leadersIn,
  showsLesson,
  solutionsOf,
  stoppedIn,
} from '#shared/boards/canvas/regions/goals.ts';
import type { PlanOutcome } from '#shared/boards/canvas/regions/model.ts';
import { cutsOf, endsOf, NO_CUTS } from '#shared/boards/canvas/regions/plans.ts';
import { REGIONS, taskNumber, type TaskId } from '#shared/boards/canvas/regions/setups.ts';
import { formatList, joinSentences } from '#shared/text/lists.ts';
import { t } from './messages.ts';

export function taskText(task: TaskId): string {
  return t('task', { number: taskNumber(task), goal: t(`goal.${task}`) });
}

/** `A–B and A–C` */
export function linksText(plan: number): string {
  return formatList(cutsOf(plan).map((link) => endsOf(link).join('–')));
}

export function planText(plan: number): string {
  return plan === NO_CUTS ? t('noCuts') : t('cuts', { links: linksText(plan) });
}

/** What a plan does, in the terms of the task. */
export function outcomeText(task: TaskId, outcome: PlanOutcome): string {
  if (outcome.isUnstable) return t('outcome.unstable');
  if (task === 'two-leaders') return t('outcome.leaders', { count: leadersIn(outcome).length });
  const stopped = stoppedIn(outcome);
  if (stopped.length === REGIONS.length) return t('outcome.all');
  if (stopped.length > 0) return t('outcome.some', { regions: formatList(stopped), count: stopped.length });
  return t(outcome.regions.every(({ service }) => service === 'yes') ? 'outcome.none' : 'outcome.partly');
}

/** Why it does that. Empty if the replay shows no simple reason. */
export function reasonText(task: TaskId, outcomes: readonly PlanOutcome[], plan: number): string {
  const outcome = outcomes[plan];
  if (outcome === undefined) return '';
  if (outcome.isUnstable) return task === 'two-leaders' && cutsOf(plan).length === 1 ? t('why.unstable') : '';
  const isReplaced = hasNewLeader(outcomes, plan);
  const sentences = (['no-route-to-leader', 'no-majority'] as const).flatMap((obstacle) => {
    const regions = REGIONS.filter((_, i) => outcome.regions[i]?.obstacle === obstacle);
    return regions.length === 0
      ? []
      : t(`why.${obstacle}`, { regions: formatList(regions), count: regions.length });
  });
  if (isReplaced) sentences.push(t(task === 'two-leaders' ? 'why.promoted' : 'why.elected'));
  else if (outcome.regions.every(({ service }) => service === 'yes')) sentences.push(t('why.served'));
  return joinSentences(...sentences);
}

/** What the task teaches, if its replays bear that out. */
export function lessonOf(task: TaskId, outcomes: readonly PlanOutcome[]): { text: string; detail: string } {
  const key = showsLesson(task, outcomes) ? task : 'other';
  return { text: t(`lesson.${key}`), detail: t(`lesson.${key}.why`) };
}

/** What a student is told about their plan. Without one, they are shown a plan that works. */
export type PlanVerdict = {
  readonly heading: string;
  readonly tone: 'ok' | 'fail' | 'plain';
  /** The plan to draw. */
  readonly shown: number;
  readonly text: string;
};

export function verdictOnPlan(
  task: TaskId,
  outcomes: readonly PlanOutcome[],
  plan: number | null,
): PlanVerdict {
  const solutions = solutionsOf(task, outcomes);
  const shown = plan ?? solutions[0] ?? NO_CUTS;
  const outcome = outcomes[shown];
  const sentences = [
    `${planText(shown)}:`,
    outcome && outcomeText(task, outcome),
    reasonText(task, outcomes, shown),
  ];
  const text = joinSentences(...sentences);
  if (plan === null) return { heading: t('own.none'), tone: 'plain', shown, text };
  return solutions.includes(plan)
    ? { heading: t('own.works'), tone: 'ok', shown, text }
    : { heading: t('own.misses'), tone: 'fail', shown, text };
}
