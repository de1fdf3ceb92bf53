<script lang="ts" generics="T">
  import type { Option } from '../values.ts';
  import Labelled from './Labelled.svelte';

  /** Picks one of some values. A value from a lesson file that is not among them is shown, and kept until another is picked. */
  type Props = {
    readonly label: string;
    readonly options: readonly Option<T>[];
    readonly value: unknown;
    readonly onchange: (value: T) => void;
    /** The label of a value that is not among the options. */
    readonly other?: string;
    readonly width?: number;
  };
  let { label, options, value, onchange, other, width = 7 }: Props = $props();

  const index = $derived(options.findIndex(([one]) => JSON.stringify(one) === JSON.stringify(value)));

  function pick({ currentTarget }: { readonly currentTarget: HTMLSelectElement }): void {
    const option = options[Number(currentTarget.value)];
    if (option !== undefined) onchange(option[0]);
  }
</script>

<Labelled {label} {width}>
  {#snippet children(id)}
    <select {id} value={String(index)} onchange={pick}>
      {#if index === -1}<option value="-1">{other ?? [value].flat().join(', ')}</option>{/if}
      {#each options as [, text], i (i)}<option value={String(i)}>{text}</option>{/each}
    </select>
  {/snippet}
</Labelled>
