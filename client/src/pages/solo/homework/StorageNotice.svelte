<script lang="ts">
  import { homeworkWords } from './words.ts';

  /** Says that the browser is not saving progress, and what that means. */
  type Props = { readonly storage: 'saved' | 'blocked' | 'full' | 'unstored'; readonly isHomework: boolean };
  let { storage, isHomework }: Props = $props();

  const t = homeworkWords.storage;
</script>

{#if storage !== 'saved'}
  <p role="alert"><b>{t[storage]}</b> {isHomework ? t.homework : t.trial}</p>
{/if}

<style>
  p {
    padding: var(--space-2) var(--space-3);
    border-left: 4px solid var(--info);
    background: var(--info-tint);
    font-size: var(--text-xs);
    line-height: 1.3;
  }
</style>
