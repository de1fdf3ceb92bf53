<script lang="ts">
  import { t as common } from '../text/messages.ts';
  import Button from './Button.svelte';
</script>

<!-- In place of a screen whose script did not arrive. -->
<main class="v-stack gap-4">
  <p role="alert">{common('loadFailed')}</p>
  <Button tone="primary" onclick={() => location.reload()}>{common('tryAgain')}</Button>
</main>

<style>
  main {
    place-content: center;
    padding: var(--space-6);
  }
</style>
