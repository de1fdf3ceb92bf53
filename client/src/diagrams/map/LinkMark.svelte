<script lang="ts">
  import type { MapLink } from './model.ts';

  /** The sign of a link's fault, for an SVG. It has a radius of 1, and the link runs along the x axis. */
  const { state }: { readonly state: MapLink['state'] } = $props();
</script>

{#if state === 'cut'}
  <path class="break" d="M0 -0.92L0.26 -0.6L-0.26 -0.2L0.26 0.2L-0.26 0.6L0 0.92" />
{:else if state === 'partly'}
  <path class="break" d="M0 -0.92L0.22 -0.68L-0.22 -0.36L0 -0.12" />
{:else if state === 'flapping'}
  <circle r="0.9" /><path class="sign" d="M-0.6 0.3H-0.26V-0.3H0.26V0.3H0.6" />
{:else if state !== 'up'}
  <g transform={state === 'backward' ? 'scale(-1 1)' : undefined}>
    <circle class="open" r="0.95" /><path class="sign" d="M-0.52 0H0.52M0.08 -0.45L0.52 0L0.08 0.45" />
  </g>
{/if}

<style>
  path {
    fill: none;
    stroke-linecap: round;
    stroke-linejoin: round;
  }
  .break {
    stroke: var(--fail);
    stroke-width: 0.22;
  }
  .sign {
    stroke: var(--surface);
    stroke-width: 0.22;
  }
  circle {
    fill: var(--fail);
  }
  .open {
    fill: var(--ok);
  }
</style>
