<script lang="ts">
  import { countOf, type Tally } from '#shared/checker/scorecard.ts';
  import { t } from './messages.ts';
  import { outcomeColumn, outcomeLegend } from './analysis-text.ts';

  /** How operations ended, a bar for each side: as long as many there were. The score table says the same in numbers. */
  type Props = { readonly rows: readonly { readonly name: string; readonly tally: Tally }[] };
  let { rows }: Props = $props();

  const KINDS = ['ok', 'fail', 'info', 'late', 'open', 'down'] as const;
  const WIDTH = 400;
  const LINE = 34;
  const most = $derived(Math.max(1, ...rows.map(({ tally }) => countOf(tally))));

  function partsOf(
    tally: Tally,
  ): { kind: (typeof KINDS)[number]; count: number; x: number; width: number }[] {
    let x = 0;
    return KINDS.map((kind) => {
      const width = (tally[kind] / most) * WIDTH;
      const part = { kind, count: tally[kind], x, width };
      x += width;
      return part;
    });
  }
</script>

<figure>
  <figcaption class="text-xs text-strong">{t('outcomesChart')}</figcaption>
  <svg viewBox="0 0 {WIDTH} {rows.length * LINE}" role="img" aria-label={t('outcomesChart')}>
    {#each rows as { name, tally }, index (index)}
      <text x="0" y={index * LINE + 11}>{name}</text>
      {#if countOf(tally) === 0}
        <text class="none" x={WIDTH} y={index * LINE + 11}>{t('notTested')}</text>
      {/if}
      {#each partsOf(tally) as part (part.kind)}
        {#if part.count > 0}
          <rect
            class={part.kind}
            x={part.x}
            y={index * LINE + 15}
            width={Math.max(2, part.width - 1)}
            height="13"
          >
            <title>{part.count} {outcomeColumn(part.kind)}</title>
          </rect>
        {/if}
      {/each}
    {/each}
  </svg>
  <p class="h-wrap gap-3 text-strong text-xs" aria-hidden="true">
    {#each KINDS as kind (kind)}<span class={kind}>{outcomeLegend(kind)}</span>{/each}
  </p>
</figure>

<style>
  svg {
    width: 100%;
    height: auto;
  }
  text {
    font-size: 11px;
    fill: var(--ink);
  }
  .none {
    fill: var(--ink-soft);
    font-style: italic;
    text-anchor: end;
  }
  rect.ok {
    fill: var(--ok);
  }
  rect.fail {
    fill: var(--fail);
  }
  rect.info {
    fill: var(--info);
  }
  rect.late {
    fill: var(--ink);
  }
  rect.open {
    fill: var(--pending);
  }
  rect.down {
    fill: var(--line-strong);
  }
  span.ok {
    color: var(--ok);
  }
  span.fail {
    color: var(--fail);
  }
  span.info {
    color: var(--info);
  }
  span.open {
    color: var(--pending);
  }
  span.down {
    color: var(--ink-soft);
  }
</style>
