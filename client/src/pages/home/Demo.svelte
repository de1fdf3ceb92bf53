<script lang="ts">
  import Cable from '@lucide/svelte/icons/cable';
  import Scissors from '@lucide/svelte/icons/scissors';
  import { onDestroy } from 'svelte';
  import { namedColour } from '../../diagrams/stage/parts/value-colours.ts';
  import ValueChip from '../../diagrams/stage/parts/ValueChip.svelte';
  import Button from '../../ui/Button.svelte';
  import { groupStyle } from '../../ui/groups.ts';
  import { DemoCluster, type DemoView } from './demo-cluster.ts';
  import { demoWords as t } from './words.ts';

  /** A small live cluster whose link the visitor can cut. Its clock runs only after an action. */
  const TICK_MS = 40;

  const cluster = new DemoCluster();
  let view = $state.raw(cluster.view);
  let timer: ReturnType<typeof setInterval> | undefined;

  const [left = '', right = ''] = $derived(view.sides.map(({ nodes }) => nodes[0]?.value ?? ''));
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

{#snippet side({ name, nodes, next }: DemoView['sides'][number])}
  <div class="side" data-group={groupStyle(name).hue} role="group" aria-label={t.side(name)}>
    <b>{t.side(name)}</b>
    <div class="nodes">
      {#each nodes as { id, value } (id)}
        <div class="node">
          <span class="name">{id}</span>
          <ValueChip value={{ text: value, items: null, isEmpty: false }} />
        </div>
      {/each}
    </div>
    <Button size="s" onclick={() => act(() => cluster.write(name))}>{t.write(next)}</Button>
  </div>
{/snippet}

<div class={['demo', view.phase]}>
  <div class="cluster">
    {#each view.sides as one, i (one.name)}
      {#if i > 0}
        <!-- The button below does the same for keyboards and screen readers. -->
        <button class={['link', { cut: view.isCut }]} tabindex="-1" aria-hidden="true" onclick={toggle}>
          {#if view.isCut}
            <svg viewBox="0 0 20 100" preserveAspectRatio="none">
              <path d="M13 2L5 21L15 41L5 61L15 80L8 98" />
            </svg>
          {/if}
          {#each view.messages as { id, progress, value } (id)}
            <i style:left="{progress * 100}%" style:background-color={namedColour(value)}></i>
          {/each}
        </button>
      {/if}
      {@render side(one)}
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
    --move: var(--gentle);
    display: grid;
    grid-template: auto auto 1fr / minmax(0, 1fr);
    gap: var(--space-3);
    height: 100%;
  }
  .cluster {
    display: grid;
    grid-template-columns: minmax(0, 1fr) clamp(1.75rem, 14%, 6rem) minmax(0, 1fr);
  }
  .side {
    display: grid;
    gap: var(--space-2);
    padding: var(--space-2);
    border-radius: var(--radius-l);
    background: var(--group-tint);
    color: var(--group-line);
    text-align: center;
  }
  .side :global(.button.s) {
    padding: 0;
  }
  .nodes {
    display: grid;
    grid-template-columns: repeat(auto-fit, minmax(5rem, 1fr));
    gap: var(--space-2);
  }
  .node {
    display: flex;
    flex-wrap: wrap;
    align-items: center;
    justify-content: center;
    gap: var(--space-1);
    padding: var(--space-2) 0;
    border: 2px solid;
    border-radius: var(--radius-m);
    background: var(--surface);
    font-size: var(--text-s);
  }
  .name {
    color: var(--ink);
    font-weight: 750;
  }
  .link {
    --wire: var(--line-strong);
    position: relative;
    padding: 0;
    border: 0;
    background: linear-gradient(var(--wire), var(--wire)) center / 100% 4px no-repeat;
  }
  .link.cut {
    background: linear-gradient(to right, var(--wire) 25%, transparent 0 75%, var(--wire) 0) center / 100% 4px
      no-repeat;
  }
  svg {
    position: absolute;
    inset: 0 calc(50% - 0.75rem);
    width: 1.5rem;
    height: 100%;
    fill: none;
    stroke: var(--fail);
    stroke-width: 4;
    stroke-linecap: round;
    stroke-linejoin: round;
  }
  path {
    vector-effect: non-scaling-stroke;
  }
  i {
    position: absolute;
    top: 50%;
    width: 1rem;
    height: 1rem;
    border: 2px solid var(--surface);
    border-radius: 50%;
    translate: -50% -50%;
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
  @media (min-width: 30rem) {
    .node {
      flex-direction: column;
      font-size: var(--text-m);
    }
    p {
      min-height: 5.7em;
    }
  }
</style>
