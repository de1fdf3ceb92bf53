<script lang="ts">
  import type { NodeId } from '../../../../../shared/sim/operation.ts';
  import LinkControls from '../../../diagrams/stage/live/LinkControls.svelte';
  import LiveStage from '../../../diagrams/stage/live/LiveStage.svelte';
  import NodeControls from '../../../diagrams/stage/live/NodeControls.svelte';
  import type { BundleView } from '../../../diagrams/status/bundles.ts';
  import { consoleWords } from '../words.ts';
  import Refused from './Refused.svelte';
  import Button from '../../../ui/Button.svelte';
  import type { ClusterConsole } from '../state/cluster-console.svelte.ts';

  /** The cluster picture. Turns drags and clicks into commands. */
  let { clusterConsole }: { readonly clusterConsole: ClusterConsole } = $props();

  const control = 'picture';
  const isOver = $derived(clusterConsole.class?.ended ?? false);

  const { networkView, live, names } = $derived(clusterConsole);

  function link(from: string, to: string, oneWay: boolean, state: BundleView['state']): void {
    const links = { from: clusterConsole.sideOf(from), to: clusterConsole.sideOf(to), oneWay };
    if (state === 'up') void clusterConsole.commands.send(control, { kind: 'cut', ...links });
    else void clusterConsole.commands.send(control, { kind: 'heal', between: { ...links, oneWay: false } });
  }

  function move(node: NodeId, group: string): void {
    void clusterConsole.commands.send(control, { kind: 'move', node, group });
  }
</script>

<section class="frame" aria-label={consoleWords.picture}>
  {#if networkView === null || live.simulation === null}
    <p>{consoleWords.notReady}</p>
  {:else}
    <!-- A rendering error must not take down the console of a running class. -->
    <svelte:boundary onerror={(error: unknown) => console.error(error)}>
      <LiveStage simulation={live.simulation} trace={live.trace} revision={live.situation} {names}>
        {#snippet children(layout)}
          {#if !isOver}
            <LinkControls {layout} {networkView} onlink={link} />
            <NodeControls
              {layout}
              {networkView}
              {names}
              selected={clusterConsole.selected}
              onselect={(node: NodeId | null) => clusterConsole.select(node)}
              onmove={move}
            />
          {/if}
        {/snippet}
      </LiveStage>
      {#snippet failed(_error: unknown, reset: () => void)}
        <p class="failed">
          {consoleWords.pictureFailed}
          <Button size="s" onclick={reset}>{consoleWords.drawAgain}</Button>
        </p>
      {/snippet}
    </svelte:boundary>
  {/if}
  <Refused commands={clusterConsole.commands} {control} />
</section>

<style>
  .frame {
    display: grid;
    grid-template-rows: minmax(0, 1fr) auto;
    min-height: 0;
    height: 100%;
    overflow: hidden;
  }
  p {
    padding: var(--space-4);
    color: var(--ink-faint);
  }
</style>
