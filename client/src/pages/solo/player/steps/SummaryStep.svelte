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

<Lead text={takeaway ?? content.headline} />
{#if scene !== null}<div data-area="picture"><Picture {scene} /></div>{/if}
<div data-area="detail" {@attach narrate}>
  {#if term !== null}<Term {term} />{/if}
  {#if score !== undefined && score.of > 0}<p><b>{t('score', score)}</b></p>{/if}
</div>
