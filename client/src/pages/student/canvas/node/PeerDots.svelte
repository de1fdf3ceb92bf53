<script lang="ts">
  import type { NodeId } from '../../../../../../shared/sim/operation.ts';

  /** A dot for each other node, filled if this one hears it. Two paths draw them all, however many there are. */
  type Props = { readonly peers: readonly { readonly id: NodeId }[]; readonly heard: ReadonlySet<NodeId> };
  const { peers, heard }: Props = $props();

  const ASPECT_RATIO = 2.2;
  const columns = $derived(Math.max(4, Math.ceil(Math.sqrt(peers.length * ASPECT_RATIO))));
  const rows = $derived(Math.max(1, Math.ceil(peers.length / columns)));

  function dots(isHeard: boolean): string {
    return peers
      .map(({ id }, i) => (heard.has(id) === isHeard ? `M${Math.floor(i / rows)} ${i % rows}h0` : ''))
      .join('');
  }
</script>

<svg viewBox="-0.5 -0.5 {Math.ceil(peers.length / rows)} {rows}">
  <path class="unheard" d={dots(false)} />
  <path class="heard" d={dots(true)} />
</svg>

<style>
  svg {
    flex: 1;
    width: 100%;
    min-height: 0;
    stroke-linecap: round;
  }
  .unheard {
    stroke: var(--line-strong);
    stroke-width: 0.26;
  }
  .heard {
    stroke: var(--ink-soft);
    stroke-width: 0.82;
  }
</style>
