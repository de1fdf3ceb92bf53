<script lang="ts">
  import type { MarksColumn } from '#shared/wire/marks.ts';
  import { CELL } from '#shared/wire/points.ts';
  import LessonText from '#client/src/ui/LessonText.svelte';
  import CellMark from '../CellMark.svelte';
  import { t } from '../messages.ts';

  /** A question's choices with their votes. The teacher ticks those that are right, unless they are numbers. */
  type Props = {
    readonly column: MarksColumn;
    readonly oncorrect: (change: { right: number[] | null }) => void;
  };
  const { column, oncorrect }: Props = $props();

  const { choices, hasSecondVote } = $derived(column);
  const isFixed = $derived(column.kind === 'case' || column.exclusion === 'open');
  const isCorrected = $derived(column.correction?.right !== undefined);
  const key = $derived(choices.filter(({ isKey }) => isKey));
  /** It may be empty for a moment, because a teacher often unticks the wrong answer before ticking the right one. */
  let ticked = $derived(choices.filter(({ isRight }) => isRight));

  function toggle(choice: (typeof choices)[number]): void {
    ticked = choices.filter((one) => ticked.includes(one) !== (one === choice));
    if (ticked.length === 0) return;
    const isKey = ticked.length === key.length && ticked.every((one) => one.isKey);
    oncorrect({ right: isKey ? null : ticked.flatMap(({ votes }) => votes) });
  }
</script>

<table class="data-table tabular">
  <thead>
    <tr class="text-xs text-soft">
      <th scope="col">{t(column.span === undefined ? 'rightAnswer' : 'number.answers')}</th>
      {#if hasSecondVote}<th class="count" scope="col">{t('first')}</th>{/if}
      <th class="count" scope="col">{t(hasSecondVote ? 'last' : 'votes')}</th>
    </tr>
  </thead>
  <tbody>
    {#each choices as choice, index (index)}
      {const isTicked = $derived(ticked.includes(choice))}
      <tr>
        <th scope="row">
          {#if column.span === undefined}
            <label class={['h-stack', { 'text-strong': isTicked }]}>
              <input type="checkbox" checked={isTicked} disabled={isFixed} onchange={() => toggle(choice)} />
              <span><LessonText text={choice.text} inline /></span>
            </label>
          {:else}
            <span class={['number h-stack', { 'text-strong': isTicked }]}>
              <span><LessonText text={choice.text} inline /></span>
              {#if isTicked}<CellMark cell={CELL.right} />{/if}
            </span>
          {/if}
        </th>
        {#if hasSecondVote}
          <td class={['count', column.vote === 'first' ? 'text-strong' : 'text-soft']}>{choice.first}</td>
        {/if}
        <td class={['count', column.vote === 'last' ? 'text-strong' : 'text-soft']}>{choice.last}</td>
      </tr>
    {/each}
  </tbody>
</table>
{#if ticked.length === 0 && choices.some(({ isRight }) => isRight)}
  <p class="callout tint-info" role="alert">{t('noTick')}</p>
{:else if ticked.length > 1 && isCorrected && column.span === undefined}
  <p class="text-strong">{t('severalRight')}</p>
{/if}
{#if !isCorrected && column.hasKeyPerCluster}
  <p class="text-soft">{t('keyPerCluster')}</p>
{/if}

<style>
  tbody th {
    width: 100%;
    padding-block: 0;
    font-weight: 400;
  }
  .count {
    padding-inline: var(--space-3) 0;
    text-align: end;
    vertical-align: middle;
    white-space: nowrap;
  }
  label,
  .number {
    min-height: 2.25rem;
    padding-block: var(--space-1);
    line-height: 1.3;
  }
  input {
    flex: none;
    width: 1.25rem;
    height: 1.25rem;
    margin: 0;
    accent-color: var(--ink);
  }
</style>
