<script lang="ts">
  /** A point of a plot. Bots are hollow and larger, so that a cluster on the same spot stays visible. */
  type Props = {
    /** The index of a run by bots. Without one, the marker stands for teams. */
    readonly bot?: number;
    readonly text?: string;
  };
  const { bot, text = '' }: Props = $props();

  const shape = $derived(bot === undefined ? 'cluster' : ['square', 'diamond', 'ring'][bot]);
</script>

<span class={['centered', shape]} aria-hidden="true">{text}</span>

<style>
  span {
    width: 1.95em;
    height: 1.95em;
    white-space: nowrap;
  }
  .cluster {
    width: auto;
    min-width: 1.35em;
    padding-inline: 0.2em;
    height: 1.35em;
    border: 0.06em solid var(--surface);
    border-radius: var(--radius-pill);
    background: var(--accent);
    color: var(--surface);
    font-size: 1em;
    font-weight: 750;
    line-height: 1;
  }
  .square {
    border: 0.2em solid var(--ink);
  }
  .ring {
    width: 2.5em;
    height: 2.5em;
    border: 0.2em dotted var(--ok);
    border-radius: 50%;
  }
  .diamond {
    border: 0.2em solid var(--info);
    rotate: 45deg;
  }
</style>
