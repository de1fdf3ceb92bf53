import type { OwnPart, RoundChapter } from '#shared/story/model.ts';
import { joinSentences } from '#shared/text/lists.ts';
import { t as regionsText } from '../boards/canvas/regions/messages.ts';
import { judgedMapOf } from '../boards/canvas/regions/plan-map.ts';
import { lessonOf, taskText, verdictOnPlan } from '../boards/canvas/regions/plan-text.ts';
import { solutionsOf } from '#shared/boards/canvas/regions/goals.ts';
import { findRegionsSetup } from '#shared/boards/canvas/regions/setups.ts';
import { t } from './messages.ts';
import { plain, type Note, type StoryStep } from './step.ts';

/** The goal and the rule of a task in Three regions. */
export function taskNotes({ task, setup }: RoundChapter): Note[] {
  const regions = findRegionsSetup(setup);
  if (task === undefined || regions === null) return [];
  return [plain(joinSentences(taskText(task.id), regionsText(`rule.${regions.id}`)))];
}

/** What the reader's plan would have done, or else a plan that works. Nothing if the plans were never replayed. */
export function planSteps({ task }: RoundChapter, own: OwnPart | null): StoryStep[] {
  if (task?.outcomes === undefined) return [];
  const { id, outcomes, counts = [] } = task;
  const { heading, tone, shown, text } = verdictOnPlan(id, outcomes, own?.plan ?? null);
  const [lesson, outcome] = [lessonOf(id, outcomes), outcomes[shown]];
  const votesFor = (plans: readonly number[]): number =>
    plans.reduce((sum, plan) => sum + (counts[plan] ?? 0), 0);
  const total = votesFor([...counts.keys()]);
  return [
    {
      key: 'plans',
      entrance: 'answer',
      label: taskText(id),
      heading: own === null ? lesson.text : heading,
      tone,
      map: outcome === undefined ? null : judgedMapOf(shown, outcome),
      notes: [
        { kind: own?.plan === undefined ? 'plain' : 'own', text },
        ...(total > 1 ? [plain(t('plans', { count: votesFor(solutionsOf(id, outcomes)), total }))] : []),
        { kind: 'takeaway', text: own === null ? lesson.detail : `${lesson.text} ${lesson.detail}` },
      ],
    },
  ];
}
