<script lang="ts">
  /** What came of the run in the picture. */
  const { text }: { readonly text: string } = $props();
</script>

<p dir="auto">{text}</p>

<style>
  p {
    color: var(--accent);
    font-size: 1.06em;
    font-weight: 700;
  }
</style>
