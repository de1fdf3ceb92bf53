import { english } from '#shared/lessons/english/index.ts';
import { parsePlan } from '#shared/plans/parse-plan.ts';

export const SHORT_LESSONS = ['04-one-copy', '02-fourth-server', '03-everything-is-up'];
const FIRST_SETUPS = { 'live-regions': 'regions', 'live-reads': 'reads', 'live-shop': 'shop' };

export const question = (id: string) => ({
  id,
  kind: 'question',
  question: { text: `Question ${id} <b>?`, choices: [{ text: 'Yes' }, { text: 'Decoy' }] },
  key: 0,
});
export const pause = (id: string) => ({ id, kind: 'pause', title: `Slides ${id}`, minutes: 10 });
export const lesson = (id: string, part = SHORT_LESSONS[0]) => ({ id, kind: 'lesson', part });
export const round = (id: string, part: string, steps?: string[]) => ({ id, kind: 'round', part, steps });
export const planOf = (items: object[]) => parsePlan({ version: 1, id: 'mine', title: 'My lecture', items });

/** What the wall shows of a row, as `PlannedClass.onWall` names it. */
export function wallTextOf(row): string {
  if (row.kind === 'question') return row.question.text;
  if (row.kind === 'case') return row.skill;
  if (row.kind === 'pause') return row.title;
  return row.kind === 'round' ? (row.steps?.[0] ?? FIRST_SETUPS[row.part]) : row.part;
}

/** The label of the large button that starts a row. */
export function buttonFor(row): RegExp {
  if (row === undefined) return /^Finish for today$/;
  if (row.kind === 'lesson')
    return new RegExp(`^Next lesson: ${english[row.part].title.replace('?', '\\?')}$`);
  if (row.steps?.[0] === 'compare') return /^(Compare three systems|Next: The comparison)$/;
  const labels = {
    question: /^Next: your question$/,
    case: /^Next: a practice case$/,
    pause: /^Next: your slides$/,
  };
  return labels[row.kind] ?? /^Next: [A-Z]/;
}
