<script lang="ts">
  import VoteChart from '#client/src/ui/VoteChart.svelte';
  import type { ContentOf } from './content.ts';
  import Fitted from '../frame/Fitted.svelte';
  import GoalBar from './GoalBar.svelte';
  import Notice from './Notice.svelte';
  import { t } from './messages.ts';

  /** The class's votes, under the picture that decides the question. */
  type Props = { readonly content: ContentOf<'result'>; readonly isHeldBack: boolean };
  const { content, isHeldBack }: Props = $props();
</script>

<!-- Its room is kept, so that the picture does not move when it appears. -->
<div style:visibility={isHeldBack ? 'hidden' : null}>
  {#if content.goal !== null}
    <GoalBar goal={content.goal} showsText={false} isClosed />
  {:else}
    <Fitted maxHeight="calc(4.6 * var(--text-room, 1) * var(--unit))">
      <div data-caption>
        <VoteChart
          layout="strip"
          label={t('classVotes')}
          choices={content.question.choices}
          counts={[content.votes.at(-1)?.counts ?? []]}
          right={content.rightChoices ?? (content.rightChoice === null ? [] : [content.rightChoice])}
        />
      </div>
    </Fitted>
  {/if}
</div>
{#if content.changed > 0}<Notice text={t('changed', { count: content.changed, of: content.clusters })} />{/if}
