<script lang="ts">
  import { pageAt } from '#shared/sequence/entries.ts';
  import SpeakerNotes from '#client/src/features/pdf/SpeakerNotes.svelte';
  import { hasPdf } from '#client/src/features/pdf/stored-pdfs.ts';
  import type { ConsoleProps } from '../../frame/activity.ts';
  import { t } from './messages.ts';

  /** The teacher's notes on an earlier slide, or why the wall may not have it. */
  const { clusterConsole }: ConsoleProps = $props();

  const { sequence, summary } = $derived(clusterConsole.classroom);
  const entry = $derived(sequence.entryAt(sequence.lookingAt));
</script>

{#if entry?.kind === 'pages'}
  {#if hasPdf(entry.pdf.hash)}
    <SpeakerNotes page={pageAt(entry, sequence.lookingAt?.step ?? 0)} />
  {:else if summary?.shownPage?.isReady === false}
    <p class="callout tint-info text-s">{t('earlier.missingPdf', { name: entry.pdf.name })}</p>
  {/if}
{/if}
