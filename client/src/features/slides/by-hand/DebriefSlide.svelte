<script lang="ts">
  import { describeDamage } from '../../../../../shared/analysis/damage.ts';
  import type { ContentOf } from '../content.ts';
  import Fitted from '../Fitted.svelte';
  import Headline from '../Headline.svelte';
  import Picture from '../Picture.svelte';
  import { roundWords as words } from './words.ts';

  /** One cluster after a round: its network, its score, and the move behind each piece of damage. */
  const { content }: { readonly content: ContentOf<'debrief'> } = $props();

  const LINES_MAX = 3;
  const { report, labels, total } = $derived(content);
  const counts = $derived(
    report === null || report.score.ok + report.score.fail === 0
      ? (['damage'] as const)
      : (['ok', 'fail', 'damage'] as const),
  );
</script>

<div class="debrief">
  <Headline text={content.caption} height={2.4} />
  {#if report === null}
    <p class="loading" role="status">{words.loading}</p>
  {:else}
    <div class="middle">
      <Picture scene={report.scene} isCompact />
      <Fitted>
        <div class="score">
          <p class="shown">{words.shown(content.cluster)}</p>
          {#each counts as count (count)}
            <p class={['count', { bad: count === 'damage' && report.score.damage > 0 }]}>
              <b class="tabular">{report.score[count]}</b>
              <span>
                <bdi>{labels[count]}</bdi>
                {#if total !== null}<small>{words.inClass(total[count])}</small>{/if}
              </span>
            </p>
          {/each}
        </div>
      </Fitted>
    </div>
    <div class={['damage', { none: report.damage.length === 0 }]}>
      <Fitted maxHeight="calc(5 * var(--unit))">
        <ul>
          {#each report.damage.slice(0, LINES_MAX) as damage, i (i)}
            <li>
              <b>{describeDamage(damage)}</b>
              {damage.move === null ? words.byRule : words.move(damage.move)}
              {#if i === LINES_MAX - 1 && report.damage.length > LINES_MAX}
                <small>{words.moreDamage(report.damage.length - LINES_MAX)}</small>
              {/if}
            </li>
          {:else}
            <li>{words.noDamage(report.score, labels)}</li>
          {/each}
        </ul>
      </Fitted>
    </div>
  {/if}
</div>

<style>
  .debrief {
    display: grid;
    grid-template: auto minmax(0, 1fr) auto / minmax(0, 1fr);
    gap: 0.5em;
  }
  .loading {
    place-self: center;
    color: var(--ink-faint);
  }
  .middle {
    display: grid;
    grid-template: minmax(0, 1fr) / minmax(0, 1fr) 10.5em;
    gap: 0.9em;
  }
  .score {
    display: grid;
    align-content: center;
    gap: 0.4em;
  }
  .shown,
  small {
    color: var(--ink-soft);
    font-size: 0.92em;
    font-weight: 550;
  }
  .count {
    display: grid;
    grid-template-columns: 2.9em minmax(0, 1fr);
    align-items: center;
    gap: 0.4em;
    padding: 0.4em;
    border: 1px solid var(--line);
    border-radius: 0.6em;
    background: var(--surface);
    font-weight: 650;
    line-height: 1.1;
  }
  .count b {
    font-size: 2.1em;
    font-weight: 800;
    text-align: center;
  }
  .count small {
    display: block;
    font-size: 0.8em;
  }
  .bad b,
  li b {
    color: var(--fail);
  }
  .damage {
    padding: 0.45em 0.9em;
    border-radius: 0.7em;
    background: var(--fail-tint);
  }
  .none {
    background: var(--sunken);
  }
  ul {
    font-size: 1.25em;
    font-weight: 550;
  }
  li small {
    float: inline-end;
    font-size: 0.8em;
  }
</style>
