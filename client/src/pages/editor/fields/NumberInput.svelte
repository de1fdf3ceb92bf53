<script lang="ts">
  import Labelled from './Labelled.svelte';

  type Props = {
    readonly label: string;
    readonly value: number | undefined;
    readonly onchange: (value: number) => void;
    /** Given if the field may be left empty. */
    readonly onclear?: () => void;
    /** The stored value is this many times the one shown, and whole: 1000 for milliseconds shown as seconds. */
    readonly scale?: number;
    readonly min?: number;
    readonly width?: number;
    readonly hint?: string;
  };
  let { label, value, onchange, onclear, scale, min = 0, width = 5, hint }: Props = $props();

  const stored = $derived(value === undefined ? null : value / (scale ?? 1));
  /** Differs from `stored` while the field is empty or half typed. */
  let shown = $derived(stored);

  function type(typed: number | null): void {
    shown = typed;
    if (typed === null) onclear?.();
    else onchange(scale === undefined ? typed : Math.round(typed * scale));
  }
</script>

<Labelled {label} {width} {hint} isNarrow>
  {#snippet children(id)}
    <input
      {id}
      type="number"
      step="any"
      {min}
      bind:value={() => shown, type}
      onblur={() => (shown = stored)}
    />
  {/snippet}
</Labelled>
