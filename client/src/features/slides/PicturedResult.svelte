<script lang="ts">
  import type { ResultPicture } from '#shared/teaching/slide.ts';
  import VoteChart from '../../ui/VoteChart.svelte';
  import Caption from './Caption.svelte';
  import type { ContentOf } from './content.ts';
  import Fitted from './Fitted.svelte';
  import GoalBar from './GoalBar.svelte';
  import Headline from './Headline.svelte';
  import Notice from './Notice.svelte';
  import Picture from './Picture.svelte';
  import TermCard from './TermCard.svelte';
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
    <div style:visibility={isHeldBack ? 'hidden' : null}>
      {#if content.goal !== null}
        <GoalBar goal={content.goal} showsText={false} />
      {:else}
        <Fitted maxHeight="calc(4.6 * var(--headline-room, 1) * var(--unit))">
          <div data-caption>
            <VoteChart
              layout="strip"
              label={t('classVotes')}
              choices={content.question.choices}
              counts={[content.votes.at(-1)?.counts ?? []]}
              right={content.rightChoice === null ? [] : [content.rightChoice]}
            />
          </div>
        </Fitted>
      {/if}
    </div>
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
