<script lang="ts">
  import type { ResultPicture } from '../../../../shared/teaching/slide.ts';
  import Caption from './Caption.svelte';
  import type { ContentOf } from './content.ts';
  import Headline from './Headline.svelte';
  import Notice from './Notice.svelte';
  import Picture from './Picture.svelte';
  import TermCard from './TermCard.svelte';
  import VoteStrip from './VoteStrip.svelte';
  import { t } from './messages.ts';

  /** The picture that decides a question, with the class's votes or the term under it. */
  type Props = { readonly content: ContentOf<'result'>; readonly picture: ResultPicture };
  const { content, picture }: Props = $props();

  let hasPlayed = $state(false);
  const isHeldBack = $derived(picture.caption !== null && !hasPlayed);
</script>

<div class="result">
  {#if picture.caption === null}
    <Headline text={content.beat === 'term' ? content.explanation : content.headline} height={3.7} />
  {:else}
    <Caption
      caption={picture.caption}
      outcome={isHeldBack ? null : picture.outcome}
      expectsOutcome={picture.outcome !== null}
    />
  {/if}
  <Picture scene={content.scene} onmotion={(isMoving) => (hasPlayed ||= !isMoving)} />
  {#if content.beat !== 'term'}
    <!-- Its room is kept, so that the picture does not move when it appears. -->
    <div style:visibility={isHeldBack ? 'hidden' : null}><VoteStrip {content} /></div>
    {#if content.changed > 0}<Notice
        text={t('changed', { count: content.changed, of: content.clusters })}
      />{/if}
  {/if}
  {#if content.term !== null && picture.caption === null}<TermCard term={content.term} />{/if}
</div>

<style>
  .result {
    display: grid;
    grid-template: auto minmax(0, 1fr) / minmax(0, 1fr);
    gap: 0.3em;
  }
</style>
