<script lang="ts">
  import { translatedTitle } from '#shared/lessons/languages.ts';
  import type { ClassRow } from '#shared/plans/class-rows.ts';
  import { MINUTE_MS, spentMsOf } from '#shared/plans/clock.ts';
  import { slideRangeOf } from '#shared/plans/slide-steps.ts';
  import { SOURCE_LANGUAGE } from '#shared/text/catalogue.ts';
  import { screenTitle } from '#client/src/features/sequence/entry-title.ts';
  import Button from '#client/src/ui/Button.svelte';
  import LessonText from '#client/src/ui/LessonText.svelte';
  import type { ConsoleClassroom } from '../../state/console-classroom.svelte.ts';
  import { rowOfEntry } from '../../state/plan/entry-row.ts';
  import { shortTitleOf } from '../../state/plan/row-text.ts';
  import { openOverviewBy } from '../overview/open-overview.ts';
  import { t } from './messages.ts';
  import PlanClock from './PlanClock.svelte';

  /**
   * The plan as a thin bar in which each row is as wide as its minutes, with the clock, where the class is and what comes
   * next. Only the teacher sees it.
   */
  const { classroom }: { readonly classroom: ConsoleClassroom } = $props();

  /** A class can make up for less than this without leaving anything out. */
  const LATE_MINUTES = 5;

  const { plan, sequence } = $derived(classroom);
  const { teachingPlan, rows, clock } = $derived(plan.standing);
  const { reading, next } = $derived(plan);
  const [top] = $derived(plan.onWall);
  const lookedAt = $derived.by(() => {
    const entry = sequence.entryAt(sequence.lookingAt);
    return entry && rowOfEntry(entry, sequence.entries, rows);
  });
  const now = $derived.by(() => {
    const entry = sequence.entryAt(sequence.present);
    if (entry !== null) return screenTitle(entry, sequence.present?.step ?? 0);
    return top === undefined ? null : shortTitleOf(top.item);
  });
  const nextText = $derived.by(() => {
    if (next === null) return null;
    const [title, { open, hasNextPage }] = [shortTitleOf(next), classroom.slides];
    return open !== null && hasNextPage
      ? t('bar.nextAfter', { title, slide: slideRangeOf(open.pdf).last })
      : t('bar.next', { title });
  });
  const places = $derived([now && t('bar.now', { title: now }), nextText].filter((text) => text !== null));

  function shareOf(row: ClassRow): number {
    return Math.min(1, spentMsOf(row, reading && clock, plan.time.now) / (row.minutes * MINUTE_MS));
  }
</script>

{#if teachingPlan !== null && rows.length > 0}
  <section aria-label={t('bar')}>
    <div class="bar" aria-hidden="true">
      {#each rows.filter(({ state }) => state !== 'left-out') as row (row.item.id)}
        {const isUntranslated = $derived(
          row.item.kind === 'lesson' && translatedTitle(row.item.part) === undefined,
        )}
        <span
          class={[row === top ? 'current' : row.state, { isLookedAt: row === lookedAt }]}
          style:flex-grow={row.minutes}
          style:--share={row === top ? shareOf(row) : undefined}
          title={shortTitleOf(row.item)}
          lang={isUntranslated ? SOURCE_LANGUAGE : undefined}
        ></span>
      {/each}
    </div>
    <div class="line h-stack text-s">
      <PlanClock {plan} {teachingPlan} />
      {#if (reading?.behind ?? 0) >= LATE_MINUTES && next !== null}
        <Button size="s" aria-haspopup="dialog" onclick={(event) => openOverviewBy(event, classroom)}>
          {t('leaveOutPart')}
        </Button>
      {:else}
        <p class="places truncate"><LessonText text={places.join(' · ')} inline /></p>
      {/if}
    </div>
  </section>
{/if}

<style>
  section {
    display: grid;
    grid-template-columns: minmax(0, 1fr);
    gap: var(--space-1);
  }
  .bar {
    display: flex;
    gap: 3px;
    height: 0.6rem;
  }
  /* Directly below a round's steps, the bar would look like more of them. */
  :global(ol) + section .bar {
    order: 1;
  }
  span {
    flex: 0 1 0;
    border-radius: 3px;
    background: var(--line);
  }
  .done {
    background: var(--line-strong);
  }
  .running,
  .current {
    --filled: calc(var(--share, 0) * 100%);
    background: linear-gradient(
      to right,
      var(--accent) var(--filled),
      color-mix(in srgb, var(--accent) 45%, var(--surface)) var(--filled)
    );
  }
  .isLookedAt {
    background: var(--info);
  }
  .line {
    justify-content: space-between;
    gap: var(--space-4);
    min-height: 1.75rem;
  }
  .line > :global(.button.button) {
    flex: none;
    min-height: 1.75rem;
    padding-block: 0;
  }
  .places {
    flex: 1 1 0;
    min-width: 40%;
    text-align: end;
  }
  @media (max-width: 44rem) {
    .places {
      display: none;
    }
  }
</style>
