<script lang="ts">
  /** A point of a plot. Bots are hollow and larger, so that a cluster on the same spot stays visible. */
  type Props = { readonly shape: 'cluster' | 'square' | 'diamond'; readonly text?: string };
  const { shape, text = '' }: Props = $props();
</script>

<span class={shape} aria-hidden="true">{text}</span>

<style>
  span {
    display: grid;
    place-items: center;
    width: 1.95em;
    height: 1.95em;
    white-space: nowrap;
  }
  .cluster {
    width: 1.35em;
    height: 1.35em;
    border: 0.06em solid var(--surface);
    border-radius: 50%;
    background: var(--accent);
    color: var(--surface);
    font-size: 1.1em;
    font-weight: 750;
    line-height: 1;
  }
  .square {
    border: 0.2em solid var(--ink);
  }
  .diamond {
    border: 0.2em solid var(--info);
    rotate: 45deg;
  }
</style>
