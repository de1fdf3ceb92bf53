<script lang="ts">
  import { untrack } from 'svelte';
  import { clockTime } from '#client/src/text/format.ts';
  import { t as momentText } from '#client/src/text/moments/messages.ts';
  import type { ClusterConsole } from '../../state/cluster-console.svelte.ts';
  import Button from '#client/src/ui/Button.svelte';
  import MomentItem from '#client/src/features/analysis/MomentItem.svelte';
  import Refused from '../../frame/Refused.svelte';

  /** The key moments, newest first. The instructor can show any of them to everybody, then return to the present. */
  let { clusterConsole }: { readonly clusterConsole: ClusterConsole } = $props();

  const control = 'moment';
  const newestFirst = $derived([...clusterConsole.moments.list].reverse());
  const shownAt = $derived(clusterConsole.live.pastView?.at ?? null);
  const isOver = $derived(clusterConsole.class?.ended ?? false);

  $effect(() => {
    if (clusterConsole.judge.since !== null) untrack(() => clusterConsole.backfill());
  });

  async function show(at: number): Promise<void> {
    const isStill = isOver || (clusterConsole.class?.held ?? false);
    if (!isStill && !(await clusterConsole.commands.send(control, { kind: 'hold', held: true }))) return;
    await clusterConsole.commands.show(control, at);
  }
</script>

<section class="v-stack text-s" aria-label={momentText('title')}>
  <p class="text-soft">{isOver ? momentText('over') : momentText('text')}</p>
  <Refused commands={clusterConsole.commands} {control} />
  {#if newestFirst.length === 0}<p>{momentText('none')}</p>{/if}
  <ol>
    {#each newestFirst as moment, index (newestFirst.length - index)}
      {const at = $derived(Math.floor(moment.at))}
      <MomentItem sign={moment.sign} isCurrent={at === shownAt}>
        <div class="v-stack">
          <span class="tabular">{clockTime(moment.at)}</span>
          <span class="text" title={moment.text}>{moment.text}</span>
          {#if at === shownAt}
            <Button
              size="s"
              tone="primary"
              aria-label={isOver ? momentText('backToEnd') : momentText('back')}
              onclick={() => void clusterConsole.commands.show(control, null)}
            >
              {momentText('backShort')}
            </Button>
          {:else}
            <Button
              size="s"
              disabled={clusterConsole.commands.isPending(control)}
              aria-label={
                isOver
                  ? momentText('showWallNamed', { time: clockTime(at), text: moment.text })
                  : momentText('showNamed', { time: clockTime(at), text: moment.text })
              }
              onclick={() => void show(at)}
            >
              {isOver ? momentText('showWall') : momentText('show')}
            </Button>
          {/if}
        </div>
      </MomentItem>
    {/each}
  </ol>
</section>

<style>
  ol {
    display: grid;
    gap: 2px;
  }
  div {
    grid-template-columns: 3.6rem minmax(0, 1fr) auto;
    align-items: center;
    min-height: 2.75rem;
    padding: var(--space-1) var(--space-2);
  }
  .text {
    display: -webkit-box;
    overflow: hidden;
    overflow-wrap: anywhere;
    -webkit-box-orient: vertical;
    -webkit-line-clamp: 6;
    line-clamp: 6;
  }
</style>
