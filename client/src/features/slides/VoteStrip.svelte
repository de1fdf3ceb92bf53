<script lang="ts">
  import OutcomeMark from '../../ui/OutcomeMark.svelte';
  import type { ContentOf } from './content.ts';
  import Fitted from './Fitted.svelte';
  import GoalBar from './GoalBar.svelte';
  import { t } from './messages.ts';

  /** How the class voted, in one row: the last round's count for each choice, and the right one marked. */
  const { content }: { readonly content: ContentOf<'result'> } = $props();

  const counts = $derived(content.votes.at(-1)?.counts ?? []);
  const most = $derived(Math.max(1, ...counts));
</script>

{#if content.goal !== null}
  <GoalBar goal={content.goal} showsText={false} />
{:else}
  <Fitted maxHeight="calc(4.6 * var(--headline-room, 1) * var(--unit))">
    <div class="strip" data-caption>
      <p aria-hidden="true">{t('classVotes')}</p>
      <ol aria-label={t('classVotes')}>
        {#each content.question.choices as text, index (index)}
          {@const count = counts[index] ?? 0}
          <li class={{ right: index === content.rightChoice }} style:--share="{(100 * count) / most}%">
            {#if index === content.rightChoice}
              <OutcomeMark outcome="ok" size="1.1em" /><span class="unseen">{t('rightAnswer')}</span>
            {/if}
            <bdi>{text}</bdi>
            <b class="tabular">{count}</b>
          </li>
        {/each}
      </ol>
    </div>
  </Fitted>
{/if}

<style>
  .strip {
    display: flex;
    align-items: center;
    gap: 0.5em;
    color: var(--ink-soft);
  }
  p,
  b {
    flex: none;
  }
  ol {
    display: flex;
    flex: 1;
    gap: 0.3em;
    min-width: 0;
  }
  li {
    --bar: var(--choice);
    position: relative;
    display: flex;
    flex: auto;
    align-items: center;
    gap: 0.35em;
    padding: 0.25em 0.5em 0.45em;
    border: 0.1em solid var(--line);
    border-radius: 0.4em;
    background: linear-gradient(var(--bar) 0 0) bottom left / var(--share) 0.25em no-repeat var(--surface);
    line-height: 1.1;
    overflow-wrap: break-word;
  }
  .right {
    --bar: var(--ok);
    border-color: var(--ok);
    background-color: var(--ok-tint);
    color: var(--ink);
    font-weight: 680;
  }
  b {
    margin-inline-start: auto;
    color: var(--ink);
  }
  @container (orientation: portrait) and (max-width: 32rem) {
    ol {
      flex-wrap: wrap;
    }
  }
</style>
