<script lang="ts">
  import type { PdfFile } from '#shared/plans/pdf-pages.ts';
  import Button from '#client/src/ui/Button.svelte';
  import { t } from './messages.ts';
  import { PdfChooser } from './pdf-chooser.svelte.ts';
  import PdfStatus from './PdfStatus.svelte';

  /** Asks by name for a plan's PDF that this browser does not have. */
  type Props = {
    readonly pdf: PdfFile;
    /** Says what its lack means, if that is not about the wall. */
    readonly text?: string;
    /** Takes another file in its place. Missing where the plan cannot be changed. */
    readonly onreplace?: ((other: PdfFile) => unknown) | undefined;
  };
  const { pdf, text, onreplace }: Props = $props();

  const chooser = new PdfChooser();
  let chosen = $state.raw<PdfFile | null>(null);
</script>

<div class="callout tint-info v-stack contained text-s break-anywhere">
  <p>{text ?? t('missing', { name: pdf.name })}</p>
  <PdfStatus {chooser} hasPictures={false} />
  {#if chosen !== null && chosen.hash !== pdf.hash}
    {const other = $derived(chosen)}
    <p class="text-strong" role="alert">{t('differs', { ...other, planned: pdf.pageCount })}</p>
    {#if onreplace !== undefined}
      <div><Button size="s" tone="primary" onclick={() => onreplace(other)}>{t('useInstead')}</Button></div>
    {/if}
  {/if}
  <div>
    <Button size="s" onclick={() => chooser.choose((file) => (chosen = file), pdf)}>{t('choose')}</Button>
  </div>
</div>
