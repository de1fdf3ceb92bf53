<script lang="ts">
  import Cable from '@lucide/svelte/icons/cable';
  import Scissors from '@lucide/svelte/icons/scissors';
  import { onDestroy } from 'svelte';
  import Stage from '../../diagrams/stage/Stage.svelte';
  import Button from '../../ui/Button.svelte';
  import { DemoCluster } from './demo-cluster.ts';
  import { demoWords as t } from './words.ts';

  /** A small live cluster whose link the visitor can cut. Its clock runs only after an action. */
  const TICK_MS = 200;

  const cluster = new DemoCluster();
  let view = $state.raw(cluster.view);
  let timer: ReturnType<typeof setInterval> | undefined;

  const [left = '', right = ''] = $derived(view.sides.map(({ value }) => value));
  const caption = $derived(t.captions[view.phase]({ left, right, overwritten: view.overwritten ?? '' }));

  function act(action: () => void): void {
    action();
    view = cluster.view;
    clearInterval(timer);
    timer = setInterval(() => {
      cluster.advance(TICK_MS);
      view = cluster.view;
      if (!cluster.isBusy) clearInterval(timer);
    }, TICK_MS);
  }

  const toggle = (): void => act(() => cluster.toggleLink());
  onDestroy(() => clearInterval(timer));
</script>

<div class={['demo', view.phase]}>
  <div class="cluster"><Stage scene={view.scene} isLive /></div>
  <div class="writes">
    {#each view.sides as { name, next } (name)}
      <div role="group" aria-label={t.side(name)}>
        <Button size="s" onclick={() => act(() => cluster.write(name))}>{t.write(next)}</Button>
      </div>
    {/each}
  </div>
  <Button tone={view.isCut ? 'plain' : 'primary'} size="l" onclick={toggle}>
    {#snippet icon()}{#if view.isCut}<Cable size={22} />{:else}<Scissors size={22} />{/if}{/snippet}
    {view.isCut ? t.repair : t.cut}
  </Button>
  <p aria-live="polite"><b>{caption[0]}</b> {caption[1]}</p>
</div>

<style>
  .demo {
    display: grid;
    grid-template: auto auto auto 1fr / minmax(0, 1fr);
    gap: var(--space-3);
    height: 100%;
  }
  .cluster {
    aspect-ratio: 1.3;
    font-size: min(var(--text-s), 3.1vw);
  }
  .writes {
    display: flex;
    justify-content: space-around;
  }
  p {
    /* The longest caption fits, so that the page below does not move. */
    min-height: 7.6em;
    padding: var(--space-2) var(--space-3);
    border-radius: var(--radius-m);
    background: var(--ground);
    font-size: var(--text-s);
  }
  p b {
    display: block;
    font-size: var(--text-m);
  }
  .split p {
    background: var(--fail-tint);
  }
  .split p b {
    color: var(--fail);
  }
  .overwritten p {
    background: var(--info-tint);
  }
  @media (min-width: 30rem) and (max-width: 61.99rem) {
    .cluster {
      aspect-ratio: 2;
    }
    p {
      min-height: 5.7em;
    }
  }
  @media (min-width: 62rem) {
    .cluster {
      aspect-ratio: 1.7;
    }
  }
</style>
