<script lang="ts">
  import { teamWords } from '../decisions/words.ts';
  import { roundWords } from './by-hand/words.ts';
  import Caption from './Caption.svelte';
  import type { ContentOf } from './content.ts';
  import Fitted from './Fitted.svelte';
  import GoalBar from './GoalBar.svelte';
  import Notice from './Notice.svelte';
  import Picture from './Picture.svelte';
  import { formatList } from '../../text/lists.ts';
  import { t } from './messages.ts';

  /** `showing` changes whenever the motion is to start from its beginning. */
  const { content, showing }: { readonly content: ContentOf<'scene'>; readonly showing: string } = $props();

  /** The showing whose motion has come to rest. */
  let rested = $state<string | null>(null);
  const outcome = $derived(rested === showing ? content.outcome : null);

  const NAMED_MAX = 3;
  const waiting = $derived.by(() => {
    if ((content.deciding ?? 0) > 0) return t('deciding', { count: content.deciding ?? 0 });
    const who = [...new Set(content.waiting.map(({ who }) => who))];
    const [button, ...others] = new Set(content.waiting.map(({ button }) => button));
    if (button === undefined) return null;
    if (who.length > NAMED_MAX) return t('waitingForMany', { nodes: who.length });
    return others.length === 0
      ? t('waitingToTap', { who: formatList(who), button })
      : t('waitingFor', { who: formatList(who) });
  });
  const tally = $derived.by(() => {
    if (content.tally === null) return '';
    const { shown, clusters, finished, same } = content.tally;
    if (same === null)
      return finished < clusters ? roundWords.finishedClusters(finished, clusters) : teamWords.team(shown);
    if (finished < clusters) return t('finished', { finished, of: clusters });
    return same === clusters ? '' : t('endedDifferently', { shown, others: clusters - same });
  });
</script>

<div class="scene">
  <Caption caption={content.caption} {outcome} expectsOutcome={content.hasOutcome} />
  {#key showing}
    <Picture scene={content.scene} onmotion={(isMoving) => (rested = isMoving ? null : showing)} />
  {/key}
  <div class="below">
    {#if content.goal !== null}<GoalBar goal={content.goal} showsText />{/if}
    <div class="status">
      <Fitted>
        <div class="line">
          {#if waiting !== null}<p class="waiting" role="status">{waiting}</p>{/if}
          {#if content.disturbance !== null}<Notice text={t(`disturbance.${content.disturbance}`)} />{/if}
          <p class="tally tabular">{tally}</p>
        </div>
      </Fitted>
    </div>
  </div>
</div>

<style>
  .scene {
    display: grid;
    grid-template: auto minmax(0, 1fr) auto / minmax(0, 1fr);
    gap: 0.25em;
  }
  .below {
    display: grid;
    gap: 0.4em;
  }
  .status {
    display: grid;
    grid-template: 1.55em / minmax(0, 1fr);
  }
  .line {
    display: flex;
    align-items: center;
    gap: 0.8em;
  }
  .waiting {
    padding: 0.1em 0.7em;
    border-radius: 0.5em;
    background: var(--accent);
    color: var(--surface);
    font-weight: 650;
  }
  .tally {
    flex: none;
    margin-inline-start: auto;
    color: var(--ink-soft);
  }
  @container (orientation: portrait) and (max-width: 32rem) {
    .status {
      grid-template-rows: 2.8em;
    }
    .line {
      gap: 0.4em;
    }
    .tally {
      flex: initial;
    }
  }
</style>
