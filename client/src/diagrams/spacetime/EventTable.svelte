<script lang="ts">
  import { exactTime } from '#client/src/text/format.ts';
  import { t } from './messages.ts';
  import type { Diagram } from './diagram-state.svelte.ts';
  import type { Rows } from './rows.ts';

  /** The diagram in words: every event of the view, in order. */
  type Props = {
    readonly diagram: Diagram;
    readonly rows: Rows;
    readonly onseek: (at: number) => void;
  };
  let { diagram, rows, onseek }: Props = $props();

  /** More than anybody reads. */
  const SHOWN = 400;
  const all = $derived(diagram.events((node) => rows.of[node] !== -1));
  const shown = $derived(all.slice(0, SHOWN));
  const [from, until] = $derived([exactTime(diagram.view.from), exactTime(diagram.view.until)]);
</script>

<!-- A part that scrolls must be reachable by keyboard. -->
<!-- svelte-ignore a11y_no_noninteractive_tabindex -->
<section tabindex="0" aria-label={t('tableCaption', { from, until })}>
  {#if all.length === 0}
    <p>{t('noEvents')}</p>
  {:else}
    <table class="data-table">
      <caption>
        {t('tableCaption', { from, until })}
        {all.length > SHOWN ? t('tableCut', { shown: SHOWN, count: all.length }) : ''}
      </caption>
      <thead>
        <tr>
          <th class="text-soft text-strong break-anywhere" scope="col">{t('columns.at')}</th>
          <th class="text-soft text-strong break-anywhere" scope="col">{t('columns.node')}</th>
          <th class="text-soft text-strong break-anywhere" scope="col">{t('columns.what')}</th>
        </tr>
      </thead>
      <tbody>
        {#each shown as event, index (index)}
          <tr class={{ chosen: event.item === diagram.chosen }}>
            <td class="tabular break-anywhere">
              <button onclick={() => onseek(event.at)}>{exactTime(event.at)}</button>
            </td>
            <td class="break-anywhere">{diagram.teller.node(event.node)}</td>
            <td class="break-anywhere">{diagram.teller.event(event)}</td>
          </tr>
        {/each}
      </tbody>
    </table>
  {/if}
</section>

<style>
  section {
    height: 100%;
    overflow: auto;
    padding: 0 var(--space-3);
    font-size: var(--text-s);
  }
  caption {
    padding: var(--space-2) 0;
    font-weight: 600;
    text-align: left;
  }
  td:first-child,
  td:nth-child(2) {
    white-space: nowrap;
  }
  .chosen {
    background: var(--accent-tint);
  }
  button {
    min-height: 1.5rem;
    padding: 0;
    border: 0;
    background: none;
    color: var(--accent);
    text-decoration: underline;
  }
</style>
