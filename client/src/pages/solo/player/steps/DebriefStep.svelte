<script lang="ts">
  import { describeDamage } from '#shared/analysis/damage.ts';
  import ScoreTiles from '../../../../features/decisions/ScoreTiles.svelte';
  import SeatMap from '../../../../features/decisions/SeatMap.svelte';
  import { t as roundText } from '../../../../features/slides/by-hand/messages.ts';
  import type { ContentOf } from '../../../../features/slides/content.ts';
  import Picture from '../../../../features/slides/Picture.svelte';
  import { moveText } from '../../../../text/decisions.ts';
  import type { Playthrough } from '../playthrough.svelte.ts';
  import { withOwnNode } from '../scenes.ts';
  import { moverAt } from '../own-labels.ts';
  import Lead from './Lead.svelte';

  /** The reveal: the network as it really was, and what the player's moves did. */
  const { play, content }: { readonly play: Playthrough; readonly content: ContentOf<'debrief'> } = $props();

  const node = $derived(play.node);
  const { report, labels } = $derived(content);
  const [damage, ...moreDamage] = $derived(report?.damage ?? []);
</script>

<Lead text={content.caption} />
{#if report === null}
  <p role="status">{content.hasFailed === true ? roundText('replayFailed') : roundText('loading')}</p>
{:else if content.seats !== undefined}
  <div data-area="detail">
    <SeatMap seats={content.seats} />
    <ScoreTiles score={report.score} {labels} />
  </div>
{:else}
  <div data-area="picture"><Picture scene={withOwnNode(report.scene, node)} /></div>
  <div data-area="detail">
    <p class={['verdict', { damaged: damage !== undefined }]} role="status">
      {#if damage === undefined}
        {roundText('noDamage', { count: report.score.fail, label: labels.fail })}
      {:else}
        <b class="text-fail">{describeDamage(damage)}</b>
        {damage.move === null
          ? roundText('byRule')
          : moveText(damage.move, moverAt(damage.move.node, play.isOwn(damage.move.node)))}
        {#each moreDamage.slice(0, 1) as next, i (i)}<b class="text-fail">{describeDamage(next)}</b>{/each}
        {#if moreDamage.length > 1}{roundText('moreDamage', { count: moreDamage.length - 1 })}{/if}
      {/if}
    </p>
    {#if content.hidesScore !== true}<ScoreTiles score={report.score} {labels} />{/if}
  </div>
{/if}

<style>
  [data-area='picture'] {
    --picture-min: 19rem;
  }
  .verdict {
    padding: 0.4em 0.6em;
    border-radius: var(--radius-m);
    background: var(--sunken);
  }
  .damaged {
    background: var(--fail-tint);
  }
</style>
