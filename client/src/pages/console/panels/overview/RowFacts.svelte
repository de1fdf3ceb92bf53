<script lang="ts">
  import type { ClassRow } from '#shared/plans/class-rows.ts';
  import { realMinutesOf } from '#shared/plans/clock.ts';
  import { isComparison, lacksRound } from '#shared/plans/rows.ts';
  import { slideAt } from '#shared/plans/slide-steps.ts';
  import { pdfOf } from '#shared/plans/slides.ts';
  import { itemKindText, needText } from '#shared/plans/titles.ts';
  import type { ConsoleClassroom } from '../../state/console-classroom.svelte.ts';
  import { needOf } from '../../state/plan/start-row.ts';
  import { t } from './messages.ts';

  /** A row's kind, minutes and state, and what the teacher should know before starting it. */
  type Props = {
    readonly classroom: ConsoleClassroom;
    readonly row: ClassRow;
    /** They stand below one slide, which need not be on the wall although its row is. */
    readonly isOfSlide: boolean;
  };
  const { classroom, row, isOfSlide }: Props = $props();

  const { item, state, isOnWall, minutes, resumesAt } = $derived(row);
  const { rows, given } = $derived(classroom.plan.standing);
  const real = $derived(isOnWall ? null : realMinutesOf(row));
  const stateText = $derived.by(() => {
    if (classroom.plan.onWall[0]?.item.id === item.id) return isOfSlide ? null : t('state.on-wall');
    if (state === 'done') return real === null ? t('state.done') : t('state.took', { minutes: real });
    if (state !== 'to-come') return t(`state.${state}`);
    const pdf = pdfOf(item);
    return pdf === null || resumesAt === undefined
      ? null
      : t('state.resumes', { slide: slideAt(pdf, resumesAt).number });
  });
  const need = $derived.by(() => {
    if (state !== 'to-come') return null;
    if (!isComparison(item) || classroom.plan.next?.id === item.id) return needOf(classroom, item);
    const kept = rows.flatMap((one) => (one.state === 'left-out' ? [] : one.item));
    return lacksRound(kept, kept.indexOf(item)) ? 'round' : null;
  });
</script>

<p class="text-s text-soft">
  {t('facts', { kind: itemKindText(item), minutes })}
  {#if stateText !== null}· <b>{stateText}</b>{/if}
</p>
{#if need !== null}
  <p class="text-s text-info">{needText(need)}</p>
{:else if state === 'to-come' && needOf(classroom, item) === 'round'}
  <p class="text-s text-soft">{t('afterResult')}</p>
{/if}
{#if item.kind === 'lesson' && given.includes(item.part) && !isOnWall}
  <p class="text-s text-soft">{t('replacesMarks')}</p>
{/if}
