<script lang="ts">
  import Undo2 from '@lucide/svelte/icons/undo-2';
  import { faultText, seconds } from '#client/src/text/faults.ts';
  import { t } from './messages.ts';
  import type { ClusterConsole } from '../../state/cluster-console.svelte.ts';
  import { undoAll, type ActiveFault } from '#client/src/moments/faults.ts';
  import Button from '#client/src/ui/Button.svelte';
  import Refused from '../../frame/Refused.svelte';

  /** The active faults, newest first, each with a button to undo it. */
  let { clusterConsole }: { readonly clusterConsole: ClusterConsole } = $props();

  const newestFirst = $derived(clusterConsole.faults.toReversed());

  function undo(fault: ActiveFault): void {
    void clusterConsole.commands.send(`undo ${fault.key}`, fault.undo);
  }
</script>

<section class="v-stack" aria-labelledby="standing-title">
  <header class="h-stack">
    <h3 class="text-s" id="standing-title">
      {t('activeFaults')}{clusterConsole.faults.length > 0 ? ` · ${clusterConsole.faults.length}` : ''}
    </h3>
    {#if clusterConsole.faults.length > 1}
      <Button
        size="s"
        tone="quiet"
        onclick={() => clusterConsole.commands.send('undo-every', ...undoAll(clusterConsole.faults))}
      >
        {t('undoEvery')}
      </Button>
    {/if}
  </header>
  <Refused commands={clusterConsole.commands} control="undo-every" />
  {#if newestFirst.length === 0}
    <p class="none text-s text-faint">{t('none')}</p>
  {:else}
    <ul class="v-stack gap-1">
      {#each newestFirst as fault (fault.key)}
        {const text = $derived(faultText(fault.what))}
        <li>
          <div class="what">
            <strong class="text-s break-anywhere">{text}</strong>
            {#if fault.made !== null}
              <span class="since tabular text-xs text-faint">
                {t('since', { time: seconds(fault.made.at) })}
              </span>
            {/if}
          </div>
          <Button size="s" aria-label={t('undoNamed', { fault: text })} onclick={() => undo(fault)}>
            {#snippet icon()}<Undo2 size={16} />{/snippet}
            {t('undo')}
          </Button>
          <Refused commands={clusterConsole.commands} control="undo {fault.key}" />
        </li>
      {/each}
    </ul>
  {/if}
</section>

<style>
  header {
    justify-content: space-between;
    min-height: 2.25rem;
  }
  ul {
    max-height: 17rem;
    overflow-y: auto;
  }
  li {
    display: grid;
    grid-template-columns: 1fr auto;
    align-items: center;
    gap: var(--space-1) var(--space-2);
    padding: var(--space-1) var(--space-1) var(--space-1) var(--space-3);
    border-block: 1px solid var(--line);
    border-right: 1px solid var(--line);
    border-left: 4px solid var(--fail);
    border-radius: var(--radius-s);
    background: var(--surface);
  }
  li :global([role='alert']) {
    grid-column: 1 / -1;
  }
  .what {
    display: grid;
    min-width: 0;
    line-height: 1.25;
  }
</style>
