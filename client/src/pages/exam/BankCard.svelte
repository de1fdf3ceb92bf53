<script lang="ts">
  import { moodleXml } from '#shared/exam/formats/moodle.ts';
  import { qtiPackage } from '#shared/exam/formats/qti.ts';
  import type { Refusal } from '#shared/exam/request.ts';
  import { bankTitleOf } from '#shared/exam/wording.ts';
  import { inScope } from '#shared/text/scope.ts';
  import { slugOf } from '#client/src/text/slug.ts';
  import Button from '#client/src/ui/Button.svelte';
  import { saveBlob, saveText } from '#client/src/ui/download.ts';
  import Field from '#client/src/ui/Field.svelte';
  import Sentence from '#client/src/ui/Sentence.svelte';
  import { t } from './messages.ts';
  import { prepareExam, type PreparedExam } from './prepare-exam.ts';
  import { bankRequest, type Settings } from './settings.ts';

  let { settings = $bindable() }: { settings: Settings } = $props();

  type Format = 'moodle' | 'qti';
  type Progress = 'idle' | 'drawing' | Refusal | { readonly format: Format; readonly file: string };

  const request = $derived(bankRequest(settings));
  let progress = $state.raw<Progress>('idle');
  let controller = new AbortController();

  const problem = $derived.by(() => {
    if ('problem' in request) return request.problem;
    return typeof progress === 'object' && 'problem' in progress ? progress.problem : null;
  });
  const canExport = $derived(problem === null && progress !== 'drawing');

  // An export belongs to the settings with which it began.
  $effect(() => {
    void request;
    progress = 'idle';
    controller = new AbortController();
    return () => controller.abort();
  });

  async function exportBank(format: Format): Promise<void> {
    progress = 'drawing';
    const result = await prepareExam(request, settings.language, controller.signal);
    if (result !== null) progress = 'problem' in result ? result : { format, file: save(result, format) };
  }

  function save({ exam, language }: PreparedExam, format: Format): string {
    return inScope({ language }, () => {
      const name = slugOf(bankTitleOf(exam)) || 'quiz';
      const file = format === 'moodle' ? `${name}-moodle.xml` : `${name}-canvas.zip`;
      if (format === 'moodle') saveText(file, 'application/xml', moodleXml(exam));
      else saveBlob(file, new Blob([qtiPackage(exam)], { type: 'application/zip' }));
      return file;
    });
  }
</script>

<section class="card v-stack contained">
  <h2 class="text-l">{t('bank.heading')}</h2>
  <Field label={t('bank.count')} inputmode="numeric" bind:value={settings.bankCount} />
  <div class="h-wrap">
    <Button disabled={!canExport} onclick={() => exportBank('moodle')}>{t('bank.moodle')}</Button>
    <Button disabled={!canExport} onclick={() => exportBank('qti')}>{t('bank.qti')}</Button>
  </div>
  {#if problem !== null}
    <p class="text-s text-fail text-strong" role="alert">{problem}</p>
  {:else}
    <p class="text-s text-soft" role="status">
      {#if typeof progress === 'object' && 'file' in progress}
        {t(`bank.saved.${progress.format}`, { file: progress.file })}
      {:else}
        {progress === 'drawing' ? t('drawing') : t('bank.text')}
      {/if}
    </p>
  {/if}
  <p class="text-s"><Sentence parts={t.parts('bank.settings.moodle')} /></p>
  <p class="text-s"><Sentence parts={t.parts('bank.settings.qti')} /></p>
  {#if settings.title.trim() !== ''}<p class="text-s text-soft">{t('bank.sameTitle')}</p>{/if}
</section>

<style>
  section {
    align-content: start;
  }
</style>
