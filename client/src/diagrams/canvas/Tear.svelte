<script lang="ts">
  /** The partition between two pictures. It fills its box. `openWay`: messages still cross it in this direction. */
  type Props = { readonly openWay: 'left' | 'right' | null; readonly label: string };
  const { openWay, label }: Props = $props();

  const ZIGZAG = Array.from({ length: 25 }, (_, i) => `${i % 2 === 0 ? 0.2 : 0.8},${i}`).join(' ');
</script>

<svg class="zigzag" viewBox="0 0 1 24" preserveAspectRatio="none" aria-hidden="true" data-partition>
  <polyline points={ZIGZAG} />
</svg>
{#if openWay !== null}
  <svg class={['arrow', openWay]} viewBox="-12 -12 24 24" role="img" aria-label={label}>
    <circle r="12" />
    <path d="M-7 0H7M1 -6L7 0L1 6" />
  </svg>
{/if}

<style>
  svg {
    position: absolute;
    left: 50%;
    fill: none;
    stroke-linecap: round;
    stroke-linejoin: round;
    translate: -50%;
  }
  .zigzag {
    width: 1.1em;
    height: 100%;
    stroke: var(--fail);
    stroke-width: 0.22;
  }
  .arrow {
    top: calc(40% - 1.6em);
    width: 3.2em;
  }
  .left {
    scale: -1 1;
  }
  circle {
    fill: var(--ok);
  }
  path {
    stroke: var(--surface);
    stroke-width: 3;
  }
</style>
