<script lang="ts">
  import type { NodeId } from '../../../../../shared/sim/operation.ts';
  import Cluster from '../../../diagrams/stage/cluster/Cluster.svelte';
  import type { BundlePicture } from '../../../diagrams/stage/cluster/bundles.ts';
  import { consoleWords } from '../words.ts';
  import Refused from './Refused.svelte';
  import Button from '../../../ui/Button.svelte';
  import type { Desk } from '../state/desk.svelte.ts';

  /** The picture, and what dragging and clicking in it does to the class. */
  let { desk }: { readonly desk: Desk } = $props();

  const control = 'picture';
  const isOver = $derived(desk.class?.ended ?? false);

  const picture = $derived(desk.picture);

  function link(from: string, to: string, oneWay: boolean, state: BundlePicture['state']): void {
    const links = { from: desk.sideOf(from), to: desk.sideOf(to), oneWay };
    if (state === 'up') void desk.commands.give(control, { kind: 'cut', ...links });
    else void desk.commands.give(control, { kind: 'heal', between: { ...links, oneWay: false } });
  }

  function move(node: NodeId, group: string): void {
    if (group !== '') void desk.commands.give(control, { kind: 'move', node, group });
  }
</script>

<section class="frame" aria-label={consoleWords.picture}>
  {#if picture === null}
    <p>{consoleWords.notReady}</p>
  {:else}
    <!-- Should the drawing fail, everything else must go on: the class is running. -->
    <svelte:boundary onerror={(error: unknown) => console.error(error)}>
      <Cluster
        {picture}
        inFlight={desk.watch.inFlight}
        names={desk.names}
        sides={desk.watch.situation?.sides ?? []}
        selected={desk.selected}
        interactive={!isOver}
        isCut={(from: NodeId, to: NodeId) => desk.watch.simulation?.world.isCut(from, to) ?? false}
        onselect={(node: NodeId | null) => desk.select(node)}
        onmove={move}
        onlink={link}
      />
      {#snippet failed(_error: unknown, reset: () => void)}
        <p class="failed">
          {consoleWords.pictureFailed}
          <Button size="s" onclick={reset}>{consoleWords.drawAgain}</Button>
        </p>
      {/snippet}
    </svelte:boundary>
  {/if}
  <Refused commands={desk.commands} {control} />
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
