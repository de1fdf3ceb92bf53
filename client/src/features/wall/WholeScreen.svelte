<script lang="ts">
  import type { Snippet } from 'svelte';
  import { t } from './messages.ts';

  /** A board that fills the wall and has no main heading of its own. */
  const { code, children }: { readonly code: string; readonly children: Snippet } = $props();
</script>

<main>
  <h1 class="unseen" translate="no">{t('title', { code })}</h1>
  {@render children()}
</main>
