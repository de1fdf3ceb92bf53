<script lang="ts">
  /** Every kind of block, in the middle of a sentence. */
  let { word, isOn, items } = $state({ word: 'one', isOn: false, items: [] as string[] });

  export function update(values: { word: string; isOn: boolean; items: string[] }): void {
    ({ word, isOn, items } = values);
  }
</script>

{#snippet phrase(text: string)}just {text}{/snippet}

<p>{word}</p>
<p>
  before <b>bold <i>{word}</i></b> after <b translate="no">{items.length}</b>
</p>
<p>
  start {#if isOn}on <b>{word}</b> still on{:else}off{/if} end
</p>
<p>
  {#if isOn}alone{/if}
</p>
<p>
  list {#each items as item (item)}{item} <b>and</b> then{:else}empty{/each} done
</p>
<p>
  {#each items as item (item)}{item}{/each}
</p>
<p>
  key {#key word}{@render phrase(word)}{/key}
  {@render phrase(items.join())}
</p>
<p>tag <svelte:element this={isOn ? 'b' : 'i'}>{word}</svelte:element> end</p>
<label>field {word} <input /></label>
