<script lang="ts">
  import { teamTitle } from '../decisions/team-text.ts';
  import { t as roundText } from './by-hand/messages.ts';
  import type { ContentOf } from './content.ts';
  import Fitted from '../frame/Fitted.svelte';
  import GoalBar from './GoalBar.svelte';
  import Notice from './Notice.svelte';
  import { formatList } from '#shared/text/lists.ts';
  import LessonText from '#client/src/ui/LessonText.svelte';
  import { t } from './messages.ts';

  /** Under a scene: the goal, whom the class is waiting for, and how the other clusters are doing. */
  const { content }: { readonly content: ContentOf<'scene'> } = $props();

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
      return finished < clusters ? roundText('finishedTeams', { finished, of: clusters }) : teamTitle(shown);
    if (finished < clusters) return t('finished', { finished, of: clusters });
    return same === clusters ? '' : t('endedDifferently', { shown, others: clusters - same });
  });
</script>

{#if content.goal !== null}<GoalBar goal={content.goal} showsText />{/if}
<div class="status">
  <Fitted>
    <div class="line">
      {#if waiting !== null}
        <p class="waiting" role="status"><LessonText text={waiting} inline /></p>
      {/if}
      {#if content.disturbance !== null}<Notice text={t(`disturbance.${content.disturbance}`)} />{/if}
      <p class="tally tabular">{tally}</p>
    </div>
  </Fitted>
</div>

<style>
  /* The line is mostly empty, so it lies in the frame's margin and takes nothing from the picture. */
  .status {
    display: grid;
    grid-template: 1.3em / minmax(0, 1fr);
    margin-block: -0.35em -1em;
  }
  .line {
    display: flex;
    align-items: center;
    gap: 0.8em;
  }
  .waiting {
    padding-inline: 0.7em;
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
      grid-template-rows: 2.6em;
    }
    .line {
      gap: 0.4em;
    }
    .tally {
      flex: initial;
    }
  }
</style>
