<script lang="ts">
  import { describeDamage } from '#shared/analysis/damage.ts';
  import DecisionFacts from '../../../../features/decisions/DecisionFacts.svelte';
  import { t as roundText } from '../../../../features/slides/by-hand/messages.ts';
  import type { ContentOf } from '../../../../features/slides/content.ts';
  import Picture from '../../../../features/slides/Picture.svelte';
  import { deedText, wordDecision } from '../../../../text/decisions.ts';
  import { narrate } from '../../../../ui/narration.ts';
  import type { Playthrough } from '../playthrough.svelte.ts';
  import { withOwnNode } from '../scenes.ts';
  import { t } from '../messages.ts';
  import { moverAt } from '../own-labels.ts';
  import Lead from './Lead.svelte';

  /** One decision as its node saw it, and what the node could not know. */
  const { play, content }: { readonly play: Playthrough; readonly content: ContentOf<'moment'> } = $props();

  const node = $derived(play.node);
  const { moment, side } = $derived(content);
  const emptyText = $derived(content.hasFailed === true ? roundText('replayFailed') : roundText('noMoment'));
</script>

<Lead text={content.caption} />
{#if moment === null}
  <p role="status">{content.isLoading ? roundText('loading') : emptyText}</p>
{:else}
  {@const { move, damage } = moment}
  {@const isOwn = play.isOwn(move.node)}
  {@const text = wordDecision(move, move.node)}
  {#if side !== 'node'}<div data-area="picture"><Picture scene={withOwnNode(moment.scene, node)} /></div>{/if}
  <div data-area="detail" {@attach narrate}>
    {#if side !== 'cluster'}
      <section>
        <p>
          <span class="text-soft">{isOwn ? t('youSaw') : t('botSaw', { node: move.node })}</span>
          <b>{text.title}</b>
        </p>
        <DecisionFacts facts={text.facts} />
      </section>
    {/if}
    <p class="outcome">
      {deedText(move, moverAt(move.node, isOwn))}
      {damage === null ? text.option(move.option).effect : describeDamage(damage)}
    </p>
  </div>
{/if}

<style>
  [data-area='picture'] {
    --picture-min: 17rem;
  }
  section {
    display: grid;
    gap: 0.35em;
    padding: 0.5em 0.6em;
    border-radius: var(--radius-m);
    background: var(--accent-tint);
  }
  .outcome {
    color: var(--accent);
    font-weight: 720;
  }
</style>
