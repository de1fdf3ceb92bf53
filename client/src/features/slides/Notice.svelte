<script lang="ts">
  /** Says that extra requests or faults interfered with the lesson. */
  const { text }: { readonly text: string } = $props();
</script>

<p role="status">{text}</p>

<style>
  p {
    padding: 0.1em 0.7em;
    border-radius: 0.5em;
    background: var(--info-tint);
    color: var(--info);
    font-weight: 650;
  }
</style>
