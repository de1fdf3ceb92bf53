<script lang="ts">
  import { describeDamage } from '#shared/analysis/damage.ts';
  import type { ContentOf } from '../content.ts';
  import Fitted from '../Fitted.svelte';
  import Picture from '../Picture.svelte';
  import { roundWords as words } from './words.ts';

  /** One cluster after a round: its network, its score, and the move behind its first damage. */
  const { content }: { readonly content: ContentOf<'debrief'> } = $props();

  const { report, labels, total } = $derived(content);
  const counts = $derived(
    report === null || report.score.ok + report.score.fail === 0
      ? (['damage'] as const)
      : (['ok', 'fail', 'damage'] as const),
  );
  const [damage, ...moreDamage] = $derived(report?.damage ?? []);
</script>

<div class="debrief">
  {#if report === null}
    <p class="loading" role="status">{content.hasFailed === true ? words.replayFailed : words.loading}</p>
  {:else}
    <Picture scene={report.scene} />
    {#if content.hidesScore !== true}<Fitted maxHeight="calc(3.2 * var(--text-room, 1) * var(--unit))">
        <div class="score">
          {#each counts as count (count)}
            <p class={['count text-strong', { bad: count === 'damage' && report.score.damage > 0 }]}>
              <bdi>{labels[count]}:</bdi>
              <b class="tabular">{report.score[count]}</b>
              {#if total !== null}<small>{words.inClass(total[count])}</small>{/if}
            </p>
          {/each}
        </div>
      </Fitted>{/if}
    <div class={['damage', { none: damage === undefined }]}>
      <Fitted maxHeight="calc(2.9 * var(--text-room, 1) * var(--unit))">
        <p class="line">
          {#if damage === undefined}
            {words.noDamage(report.score, labels)}
          {:else}
            <b>{describeDamage(damage)}</b>
            {damage.move === null ? words.byRule : words.move(damage.move)}
            {#if moreDamage.length > 0}<small>{words.moreDamage(moreDamage.length)}</small>{/if}
          {/if}
        </p>
      </Fitted>
      <p class="shown">{words.shown(content.cluster)}</p>
    </div>
  {/if}
</div>

<style>
  .debrief {
    display: grid;
    grid-template: minmax(0, 1fr) / minmax(0, 1fr);
    gap: 0.3em;
  }
  .loading {
    place-self: center;
    color: var(--ink-faint);
  }
  .score {
    display: flex;
    flex-wrap: wrap;
    align-items: baseline;
    gap: 0 1.2em;
  }
  .shown,
  small {
    color: var(--ink-soft);
    font-size: 1em;
    font-weight: 550;
  }
  .count b {
    font-size: var(--type-xl);
    font-weight: 800;
  }
  .bad b,
  .line b {
    color: var(--fail);
  }
  .damage {
    display: grid;
    grid-template-columns: minmax(0, 1fr) auto;
    align-items: center;
    gap: 0.6em;
    padding: 0.25em 0.8em;
    border-radius: 0.6em;
    background: var(--fail-tint);
  }
  .none {
    background: var(--sunken);
  }
  .line {
    font-size: var(--type-m);
    font-weight: 550;
  }
  @container (orientation: portrait) and (max-width: 32rem) {
    .count b,
    .line {
      font-size: 1em;
    }
  }
</style>
