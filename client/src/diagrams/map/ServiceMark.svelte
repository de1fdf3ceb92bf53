<script lang="ts">
  import type { Service } from './model.ts';

  /** Whether a group is served: a tick, a dash or a cross. */
  const { service }: { readonly service: Service } = $props();

  const SIGNS = {
    yes: 'M-4.5 0.3L-1.3 3.6L4.5 -3.4',
    partly: 'M-4.5 0H4.5',
    no: 'M-3.6 -3.6L3.6 3.6M3.6 -3.6L-3.6 3.6',
  };
</script>

<svg class={service} viewBox="-10 -10 20 20" aria-hidden="true">
  <circle r="9.3" />
  <path d={SIGNS[service]} />
</svg>

<style>
  svg {
    flex: none;
    width: 1.25em;
    height: 1.25em;
    fill: var(--ok);
    stroke: var(--surface);
    stroke-width: 1.2;
  }
  .partly {
    fill: var(--info);
  }
  .no {
    fill: var(--fail);
  }
  path {
    fill: none;
    stroke-linecap: round;
    stroke-linejoin: round;
    stroke-width: 2.6;
  }
</style>
