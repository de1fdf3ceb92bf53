<script lang="ts">
  import CopyText from '../../ui/CopyText.svelte';
  import { absoluteLink, resultsLink } from './links.ts';
  import { lessonsWords } from './words.ts';

  /** A homework link to copy, and the way to the results. */
  let { label, link }: { readonly label: string; readonly link: string } = $props();

  const t = lessonsWords.share;
  const isLocal = ['localhost', '127.0.0.1', '[::1]'].includes(location.hostname);
</script>

<div class="homework">
  <b>{label}</b>
  <CopyText {label} text={absoluteLink(link)} />
  {#if isLocal}<p class="local">{t.local}</p>{/if}
  <p>{t.text} <a href={resultsLink()} target="_blank">{t.results}</a></p>
</div>

<style>
  .homework {
    display: grid;
    grid-template-columns: minmax(0, 1fr);
    gap: var(--space-2);
  }
  p {
    color: var(--ink-soft);
    font-size: var(--text-s);
  }
  .local {
    color: var(--info);
    font-weight: 600;
  }
</style>
