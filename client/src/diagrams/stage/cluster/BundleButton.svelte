<script lang="ts">
  import type { Snippet } from 'svelte';
  import { clusterWords as words } from './words.ts';
  import type { BundleView } from './bundles.ts';
  import { describeBundle } from './describe.ts';
  import type { NetworkView } from './network-view.ts';
  import type { Spot } from './ring.ts';
  import type { Tube } from './route.ts';

  /** A bundle that can be cut and healed by pressing it; with Shift one way, away from the end that was pressed. */
  type Props = {
    readonly bundle: BundleView;
    readonly networkView: NetworkView;
    readonly tube: Tube;
    readonly onlink: (from: string, to: string, oneWay: boolean, state: BundleView['state']) => void;
    /** The bundle as it is drawn. */
    readonly children: Snippet;
  };
  let { bundle, networkView, tube, onlink, children }: Props = $props();

  let mark: SVGGElement | undefined = $state();
  const label = $derived(
    `${describeBundle(bundle, networkView)}. ${bundle.state === 'up' ? words.pressToCut : words.pressToHeal}`,
  );

  function press(from: number, to: number, oneWay: boolean): void {
    onlink(networkView.groups[from]?.name ?? '', networkView.groups[to]?.name ?? '', oneWay, bundle.state);
  }

  function onClick(event: MouseEvent): void {
    const box = mark?.ownerSVGElement?.getBoundingClientRect();
    const spot = { x: event.clientX - (box?.left ?? 0), y: event.clientY - (box?.top ?? 0) };
    if (event.shiftKey && distance(tube.to, spot) < distance(tube.from, spot))
      press(bundle.b, bundle.a, true);
    else press(bundle.a, bundle.b, event.shiftKey);
  }

  function onKey(event: KeyboardEvent): void {
    if (event.key !== 'Enter' && event.key !== ' ') return;
    press(bundle.a, bundle.b, event.shiftKey);
    // The page has shortcuts on some of these keys.
    event.preventDefault();
    event.stopPropagation();
  }

  function distance(a: Spot, b: Spot): number {
    return Math.hypot(a.x - b.x, a.y - b.y);
  }
</script>

<g bind:this={mark} role="button" tabindex="0" aria-label={label} onclick={onClick} onkeydown={onKey}>
  {@render children()}
</g>

<style>
  g {
    cursor: pointer;
    outline-offset: 4px;
  }
</style>
