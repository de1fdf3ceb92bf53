<script lang="ts">
  /** Says that extra requests or faults interfered with the lesson. */
  const { text }: { readonly text: string } = $props();
</script>

<p class="text-info text-strong" role="status">{text}</p>

<style>
  p {
    padding-inline: 0.7em;
    border-radius: 0.5em;
    background: var(--info-tint);
  }
</style>
