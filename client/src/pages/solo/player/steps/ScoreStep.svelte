<script lang="ts">
  import PointsTable from '#client/src/features/slides/by-hand/PointsTable.svelte';
  import { botStandings, teamStandings } from '#client/src/features/slides/by-hand/standings.ts';
  import type { ContentOf } from '#client/src/features/slides/content.ts';
  import LessonText from '#client/src/ui/LessonText.svelte';
  import Step from '../Step.svelte';
  import { t } from '../messages.ts';
  import Headline from './Headline.svelte';

  /** The trade-off in each round. One cluster makes no scatter plot, so it is a table with bars. */
  const { content }: { readonly content: ContentOf<'plot'> } = $props();

  const COUNTS = ['ok', 'damage'] as const;
  const rounds = $derived(
    content.panels.map(({ label, clusters, bots }) => ({
      label,
      rows: [
        ...clusters.map((score) => ({ ...score, label: t('yourRun'), isOwn: true })),
        ...bots.map((score) => ({ ...score, isOwn: false })),
      ],
    })),
  );
  const max = $derived(
    Math.max(1, ...rounds.flatMap(({ rows }) => rows.flatMap(({ ok, damage }) => [ok, damage]))),
  );
</script>

<Step isRunning={content.isLoading === true}>
  {#snippet lead()}<Headline text={content.caption} />{/snippet}
  {#snippet picture()}
    {#if content.points !== undefined}
      <div class="points">
        <PointsTable
          rounds={content.panels.map(({ label }) => label)}
          rows={[...teamStandings(content.panels, () => t('yourRun')), ...botStandings(content.panels)]}
          hasTotal={content.points === 'teams'}
        />
      </div>
    {:else}
      <table>
        <thead>
          <tr>
            <td></td>
            {#each COUNTS as count (count)}
              <th scope="col">
                <LessonText text={content.labels[count]} />
              </th>
            {/each}
          </tr>
        </thead>
        {#each rounds as { label, rows }, i (i)}
          <tbody>
            <tr>
              <th scope="rowgroup" colspan="3"><LessonText text={label} /></th>
            </tr>
            {#each rows as row, j (j)}
              <tr class={{ own: row.isOwn }}>
                <th scope="row"><LessonText text={row.label} /></th>
                {#each COUNTS as count (count)}
                  <td class={['tabular', count]} style:--share="{(100 * row[count]) / max}%">{row[count]}</td>
                {/each}
              </tr>
            {/each}
          </tbody>
        {/each}
      </table>
    {/if}
    {#if content.isLoading}<p role="status">{t('replaying')}</p>{/if}
  {/snippet}
</Step>

<style>
  /* Equal columns would be narrower than their headings. */
  .points :global(table) {
    table-layout: auto;
    font-size: 0.85em;
  }
  table {
    width: 100%;
    border-collapse: collapse;
    font-size: var(--type-s);
    line-height: 1.15;
  }
  th,
  td {
    padding: 0.3em;
    font-weight: inherit;
    text-align: start;
  }
  thead th {
    width: 22%;
    color: var(--ink-soft);
    vertical-align: bottom;
  }
  [scope='rowgroup'] {
    padding-top: 0.6em;
    border-top: 1px solid var(--line);
    font-weight: 750;
  }
  .own {
    color: var(--accent);
    font-weight: 750;
  }
  tbody td {
    background: linear-gradient(to right, var(--bar) var(--share), transparent 0) 0 50% / 95% 1.4em no-repeat;
  }
  .ok {
    --bar: var(--group-c-tint);
    color: var(--ok);
  }
  .damage {
    --bar: var(--fail-tint);
    color: var(--fail);
  }
</style>
