<script lang="ts">
  import { euros } from './shop-text.ts';

  type Props = { readonly price: number; readonly isStale?: boolean };
  const { price, isStale = false }: Props = $props();
</script>

<span class={{ isStale }}>
  <b>{euros(price)}</b>
</span>

<style>
  span {
    display: inline-flex;
    gap: 0.3em;
    align-items: baseline;
    padding: 0.3em 0.6em 0.3em 1.7em;
    border-radius: 0.3em;
    background: radial-gradient(circle at 1em 50%, var(--surface) 0.22em, transparent 0.25em) var(--leader);
    color: var(--on-leader);
    line-height: 1.1;
    white-space: nowrap;
    clip-path: polygon(0 50%, 1.2em 0, 100% 0, 100% 100%, 1.2em 100%);
  }
  .isStale {
    background-color: var(--fail);
    color: var(--on-ink);
  }
  b {
    font-size: var(--type-3xl);
    font-weight: 850;
  }
</style>
