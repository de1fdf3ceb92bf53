<script lang="ts">
  import { SOURCE_LANGUAGE } from '#shared/text/catalogue.ts';
  import Button from '#client/src/ui/Button.svelte';
  import { saveBlob, saveText } from '#client/src/ui/download.ts';
  import { t } from './messages.ts';
  import { programsCsv, programsZip, reportedVerdict, type ProgramRow } from './programs.ts';

  /** Handed-in programs, as text only. */
  const { rows }: { readonly rows: readonly ProgramRow[] } = $props();

  const dates = new Intl.DateTimeFormat(SOURCE_LANGUAGE, { dateStyle: 'medium', timeStyle: 'short' });
</script>

<section class="v-stack contained break-anywhere" aria-label={t('programs.title')}>
  <header class="h-stack h-wrap">
    <h2>{t('programs.title')}</h2>
    <Button onclick={() => saveBlob('programs.zip', programsZip(rows))}>{t('programs.saveZip')}</Button>
    <Button onclick={() => saveText('programs.csv', 'text/csv', programsCsv(rows))}>
      {t('programs.saveCsv')}
    </Button>
  </header>
  <p class="text-s text-soft">{t('programs.unverified')}</p>
  {#each rows as { name, challenge, verdict, savedAt, source, file, needsCheck } (file)}
    <details class="card">
      <summary>
        <bdi translate="no">{name}</bdi>
        <b class={{ passes: verdict === 'passes' }}>{reportedVerdict(challenge, verdict)}</b>
        <span class="text-s text-soft"><bdi>{file}</bdi> · {dates.format(new Date(savedAt))}</span>
        {#if needsCheck}<b class="text-s">{t('programs.several')}</b>{/if}
      </summary>
      <pre translate="no" class="mono">{source}</pre>
    </details>
  {/each}
</section>

<style>
  h2 {
    margin-inline-end: auto;
    font-size: var(--text-l);
  }
  details {
    padding: var(--space-2) var(--space-3);
  }
  summary > * {
    display: inline-block;
    min-width: 11rem;
    margin-inline-end: var(--space-2);
  }
  .passes {
    color: var(--ok);
  }
  pre {
    margin-top: var(--space-2);
    font-size: var(--text-xs);
    white-space: pre-wrap;
  }
</style>
