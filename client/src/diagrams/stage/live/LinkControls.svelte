<script lang="ts">
  import Cable from '@lucide/svelte/icons/cable';
  import Scissors from '@lucide/svelte/icons/scissors';
  import type { BundleView } from '../../status/bundles.ts';
  import { describeBundle } from '../../status/describe.ts';
  import type { NetworkView } from '../../status/network-view.ts';
  import { t } from '../../status/messages.ts';
  import type { Layout } from '../layout/arrange.ts';
  import { distance, heading, moved, reach, type Point } from '../layout/geometry.ts';

  /** For the keyboard: a button between each two groups, which cuts or heals their links. It shows while focused. */
  type Props = {
    readonly layout: Layout;
    readonly networkView: NetworkView;
    /** With Shift it is one way. `state`: before the press. */
    readonly onlink: (from: string, to: string, oneWay: boolean, state: BundleView['state']) => void;
  };
  const { layout, networkView, onlink }: Props = $props();

  const SIZE = 2.2;
  const links = $derived.by(() => {
    const taken: Point[] = [];
    return networkView.bundles.flatMap((bundle) => {
      const [a = '', b = ''] = [bundle.a, bundle.b].map((group) => networkView.groups[group]?.name);
      const [from, to] = [a, b].map(
        (name) => layout.tiles[layout.regionNames.indexOf(name === '' ? null : name)],
      );
      if (from === undefined || to === undefined) return [];
      const { ahead, right } = heading(from, to);
      let point = moved(from, ahead, reach(from, from, ahead));
      // Between two groups it keeps out of the way of the messages.
      if (layout.tiles.length === 2) point = moved(point, right, reach(from, from, right) - SIZE * 0.75);
      // The diagonals of four groups meet in one point.
      while (taken.some((other) => distance(other, point) < SIZE)) point = moved(point, ahead, -SIZE / 2);
      taken.push(point);
      return [{ bundle, a, b, point }];
    });
  });

  function onkeydown(event: KeyboardEvent, { bundle, a, b }: (typeof links)[number]): void {
    if (event.key !== 'Enter' && event.key !== ' ') return;
    onlink(a, b, event.shiftKey, bundle.state);
    // The page has shortcuts on some of these keys.
    event.preventDefault();
    event.stopPropagation();
  }
</script>

{#each links as link (`${link.a} ${link.b}`)}
  {@const isUp = link.bundle.state === 'up'}
  {@const label = `${describeBundle(link.bundle, networkView)}. ${isUp ? t('pressToCut') : t('pressToHeal')}`}
  <button
    class="centered"
    type="button"
    aria-label={label}
    title={label}
    style="translate: calc({link.point.x}em - 50%) calc({link.point
      .y}em - 50%); width: {SIZE}em; height: {SIZE}em"
    onclick={() => onlink(link.a, link.b, false, link.bundle.state)}
    onkeydown={(event) => onkeydown(event, link)}
  >
    {#if isUp}<Scissors size="1.2em" />{:else}<Cable size="1.2em" />{/if}
  </button>
{/each}

<style>
  button {
    position: absolute;
    top: 0;
    left: 0;
    z-index: 4;
    padding: 0;
    border: 0.1em solid var(--line-strong);
    border-radius: 50%;
    background: var(--surface);
    color: var(--ink);
    font: inherit;
    pointer-events: none;
  }
  button:not(:focus-visible) {
    opacity: 0;
  }
</style>
