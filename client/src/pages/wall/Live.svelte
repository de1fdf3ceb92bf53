<script lang="ts">
  /**
   * Words that change while people look. Each text has an element of its own: a browser that translates the page puts
   * its words in the place of ours, and would go on showing them when ours have changed.
   */
  let { text }: { readonly text: string } = $props();
</script>

{#key text}<span translate="yes">{text}</span>{/key}
