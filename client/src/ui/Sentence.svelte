<script lang="ts">
  /** Text that a browser may translate, except for a person's `name`, or else any room code in it. */
  const { text, name = '' }: { readonly text: string; readonly name?: string } = $props();

  const kept = $derived(name || /\b[\dA-Z]{3}-[\dA-Z]{3}\b/.exec(text)?.[0]);
  const parts = $derived.by(() => {
    if (kept === undefined) return [text];
    // A short name must not split the words that happen to contain it.
    const literal = kept.replace(/\W/g, '\\$&');
    return text.replace(new RegExp(`(^|\\W)${literal}(?!\\w)`, 'g'), '$1\0').split('\0');
  });
</script>

{#each parts as part, index (index)}{#if index > 0}<bdi translate="no">{kept}</bdi>{/if}{part}{/each}
