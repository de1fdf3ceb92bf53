<script lang="ts">
  import { t as common } from '../text/messages.ts';
  import Button from './Button.svelte';
</script>

<!-- In place of a screen whose script did not arrive. -->
<main>
  <p role="alert">{common('loadFailed')}</p>
  <Button tone="primary" onclick={() => location.reload()}>{common('tryAgain')}</Button>
</main>

<style>
  main {
    display: grid;
    place-content: center;
    gap: var(--space-4);
    padding: var(--space-6);
  }
</style>
