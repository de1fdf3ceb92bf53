<script lang="ts">
  import type { ContentOf } from '../../../../features/slides/content.ts';
  import Picture from '../../../../features/slides/Picture.svelte';
  import { narrate } from '../../../../ui/narration.ts';
  import type { Playthrough } from '../playthrough.svelte.ts';
  import { t } from '../messages.ts';
  import Lead from './Lead.svelte';
  import Term from './Term.svelte';

  const { play, content }: { readonly play: Playthrough; readonly content: ContentOf<'summary'> } = $props();

  const { takeaway, scene, term } = $derived(content);
  const score = $derived(play.voter.lesson.activity?.score);
</script>

{#snippet detail()}
  {#if term !== null}<Term {term} />{/if}
  {#if score !== undefined && score.of > 0}<p class="callout tint-accent"><b>{t('score', score)}</b></p>{/if}
{/snippet}

{#if scene === null}
  <div class="summary v-stack gap-4">
    <Lead text={takeaway ?? content.headline} />
    <div class="v-stack gap-4" data-area="detail" {@attach narrate}>{@render detail()}</div>
  </div>
{:else}
  <Lead text={takeaway ?? content.headline} />
  <div data-area="picture"><Picture {scene} /></div>
  <div data-area="detail" {@attach narrate}>{@render detail()}</div>
{/if}

<style>
  .summary {
    flex: 1;
    align-content: center;
  }
</style>
