import type { Lesson } from '#shared/teaching/lesson.ts';
import { picturesOfSteps, type StepChange } from './pictures.ts';

type Timed = { from?: number | undefined; until?: number | undefined; at?: number | undefined };

/**
 * While a step moves between the same two neighbours, the slides' times stay on their side of it, so it stays on its
 * slide. A step that passes another one goes to the slide of its new time instead.
 */
export function followTimes(lesson: Lesson, { before, after, others }: StepChange): void {
  if (before === undefined || after === undefined || before.at === after.at) return;
  const [old, fresh] = [before.at, after.at];
  const otherTimes = others.map(({ at }) => at);
  const previous = Math.max(0, ...otherTimes.filter((at) => at <= old));
  const next = Math.min(lesson.script.until, ...otherTimes.filter((at) => at >= old));
  const [earlier, later] = [Math.min(old, fresh), Math.max(old, fresh)];
  if (earlier <= previous || later >= next) return;

  const times = timesIn(lesson);
  const isCrossing = times.some(({ value }) => value !== old && value >= earlier && value <= later);
  // The times ahead of the step are squeezed into the room that is left, which keeps their order.
  const bound = fresh < old ? previous : next;
  for (const { value, set } of times) {
    const share = (value - old) / (bound - old);
    const isSqueezed = isCrossing && share > 0 && share < 1;
    if (value === old) set(fresh);
    else if (isSqueezed) set(Math.round(fresh + share * (bound - fresh)));
  }
}

/** Every script time that the lesson's slides name, apart from the steps that a question announces. */
function timesIn(lesson: Lesson): { readonly value: number; readonly set: (time: number) => void }[] {
  const pictures = picturesOfSteps(lesson).map(({ fields }) => fields);
  const views = new Set([lesson.view, ...pictures.map(({ view }) => view)]);
  const owners: (Timed | undefined)[] = [
    ...pictures.flatMap((fields) => [fields, fields.about]),
    ...[...views].flatMap((view) => [view, view?.messages, view?.silence]),
  ];
  const times = owners.flatMap((owner = {}) =>
    (['from', 'until', 'at'] as const).flatMap((field) => {
      const value = owner[field];
      return value === undefined ? [] : { value, set: (time: number) => (owner[field] = time) };
    }),
  );
  const { asks } = lesson;
  return asks === undefined ? times : [...times, { value: asks, set: (time) => (lesson.asks = time) }];
}
