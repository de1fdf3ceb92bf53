<script lang="ts">
  import type { OwnResult, Summary } from '#shared/boards/reads/model.ts';
  import { t } from './messages.ts';
  import { priceText, stageText, verdictText, waitText } from './texts.ts';

  /** What one student was told, beside what was true. */
  type Props = { readonly result: OwnResult; readonly summary: Summary };
  const { result, summary }: Props = $props();

  const { reads, lagging = [] } = $derived(result);

  const TINTS = { fresh: '', stale: 'tint-info', error: 'tint-fail' };
  const stages = $derived(
    (['cut', 'healthy'] as const).filter((stage) => reads.some((read) => read[0] === stage)),
  );
</script>

<table class="data-table tabular text-s">
  {#each stages as shown (shown)}
    <tbody>
      <tr class="text-soft">
        <th class="text-accent" scope="col">{stageText(shown, summary)}</th>
        {#each ['told', 'truth', 'wait'] as const as column (column)}
          <th scope="col">
            {t(`column.${column}`)}
          </th>
        {/each}
      </tr>
      {#each [...reads.entries()].filter(([, [stage]]) => stage === shown) as [index, read] (index)}
        {const [, choice, verdict, told, truth, waitMs] = $derived(read)}
        <tr class={TINTS[verdict]}>
          <td>
            {t(`choice.${choice}`)} ·
            <b>{verdictText(read, lagging.includes(index))}</b>
          </td>
          <td>{verdict === 'error' && told === null ? '–' : priceText(told)}</td>
          <td>{priceText(truth)}</td>
          <td>{waitText(waitMs)}</td>
        </tr>
      {/each}
    </tbody>
  {/each}
</table>

<style>
  tr > :first-child {
    padding-inline-start: var(--space-1);
  }
  tr > :not(:first-child) {
    white-space: nowrap;
  }
</style>
