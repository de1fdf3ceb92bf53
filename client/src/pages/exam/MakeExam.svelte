<script lang="ts">
  import { flushSync, onMount } from 'svelte';
  import type { Refusal } from '#shared/exam/request.ts';
  import { t as common } from '#client/src/text/messages.ts';
  import { PRODUCT_NAME } from '#client/src/text/product.ts';
  import Page from '#client/src/ui/Page.svelte';
  import { router } from '#client/src/ui/router.svelte.ts';
  import { pathOf } from '#client/src/ui/router.ts';
  import BankCard from './BankCard.svelte';
  import ExamForm from './ExamForm.svelte';
  import { t } from './messages.ts';
  import PrintedPages from './paper/PrintedPages.svelte';
  import type { PaperKind } from './paper/word-paper.ts';
  import { prepareExam, type PreparedExam } from './prepare-exam.ts';
  import Preview from './Preview.svelte';
  import PrintCard from './PrintCard.svelte';
  import {
    forgetPrintedExam,
    listPrintedExams,
    rememberPrintedExam,
    type PrintedExam,
  } from './printed-exams.ts';
  import PrintedExams from './PrintedExams.svelte';
  import { defaultSettings, linkedSkills, saveSettings, sheetsRequest, storedSettings } from './settings.ts';

  /** `/exam`: prints versions of an exam and their key, and exports question banks. */
  const stored = storedSettings();
  const linked = linkedSkills(router.query.get('skills'));
  const earlierSkills = stored !== null && linked.length > 0 ? stored.skills : null;

  let settings = $state({ ...(stored ?? defaultSettings()), ...(linked.length > 0 && { skills: linked }) });
  /** While `isDrawing`, it still belongs to the previous settings. */
  let drawn = $state.raw<PreparedExam | Refusal | null>(null);
  let isDrawing = $state(true);
  /** An exam from the list of printed ones, which takes the place of the form's until the settings change. */
  let chosen = $state.raw<PreparedExam | null>(null);
  let kind = $state<PaperKind>('sheets');
  let isPrinting = $state(false);
  let printedExams = $state.raw(listPrintedExams());
  /** The code of the exam that the browser has refused to store. */
  let unstoredCode = $state<string | null>(null);

  const prepared = $derived(drawn !== null && 'exam' in drawn ? drawn : null);
  const problem = $derived(drawn !== null && 'problem' in drawn && !isDrawing ? drawn.problem : null);
  /** What the preview shows, and what the browser's own Print command prints. */
  const shown = $derived(chosen ?? prepared);

  $effect(() => saveSettings(settings));

  // A reload must not undo what the teacher has ticked since.
  onMount(() => {
    if (router.query.has('skills')) router.remember(pathOf({ name: 'exam' }));
  });

  $effect(() => {
    const controller = new AbortController();
    isDrawing = true;
    chosen = null;
    void prepareExam(sheetsRequest(settings), settings.language, controller.signal).then((result) => {
      if (controller.signal.aborted) return;
      drawn = result;
      isDrawing = false;
    });
    return () => controller.abort();
  });

  /** All versions can be thousands of questions, so they are in the document only while it is printed. */
  function preparePrinting(): void {
    if (shown === null) return;
    unstoredCode = rememberPrintedExam(shown) ? null : shown.exam.code;
    printedExams = listPrintedExams();
    flushSync(() => (isPrinting = true));
  }

  function printPaper(exam: PreparedExam | null, wanted: PaperKind): void {
    chosen = exam;
    kind = wanted;
    preparePrinting();
    window.print();
  }

  function forget(printed: PrintedExam): void {
    forgetPrintedExam(printed);
    printedExams = listPrintedExams();
    chosen = null;
  }
</script>

<svelte:window
  onbeforeprint={preparePrinting}
  onafterprint={() => (isPrinting = false)}
  onstorage={() => (printedExams = listPrintedExams())}
/>

<Page title="{common('makeExam')} · {PRODUCT_NAME}" wide>
  <div class="screen">
    <h1>{common('makeExam')}</h1>
    <p class="text-soft">{t('introduction')}</p>
    <div class="columns">
      <ExamForm bind:settings {earlierSkills} />
      <div class="v-stack contained gap-3">
        <div class="outputs">
          <PrintCard
            bind:settings
            exam={isDrawing ? null : (prepared?.exam ?? null)}
            {problem}
            {printedExams}
            onprint={(wanted) => printPaper(null, wanted)}
          />
          <BankCard bind:settings />
        </div>
        {#if unstoredCode !== null}
          <p class="card text-fail text-strong" role="alert">
            {t('printed.notStored', { code: unstoredCode })}
          </p>
        {/if}
        {#if printedExams.length > 0}
          <PrintedExams exams={printedExams} onprint={printPaper} onforget={forget} />
        {/if}
        {#if shown !== null}
          <Preview prepared={shown} {isDrawing} bind:kind />
        {:else if isDrawing}
          <p class="text-soft">{t('drawing')}</p>
        {/if}
      </div>
    </div>
  </div>
  <div class="printed-exam">
    {#if isPrinting && shown !== null}
      <PrintedPages prepared={shown} {kind} isTwoSided={settings.isTwoSided} />
    {/if}
  </div>
</Page>

<style>
  h1 {
    margin-bottom: var(--space-1);
    font-size: var(--text-2xl);
  }
  .columns,
  .outputs {
    display: grid;
    grid-template-columns: minmax(0, 1fr);
    gap: var(--space-3);
  }
  .columns {
    align-items: start;
    margin-top: var(--space-3);
  }
  @media (min-width: 44rem) {
    .outputs {
      grid-template-columns: minmax(0, 8fr) minmax(0, 9fr);
    }
  }
  @media (min-width: 64rem) {
    .columns {
      grid-template-columns: 25rem minmax(0, 1fr);
    }
  }
  @media screen {
    /* Hidden, but laid out, so that its questions can be measured. */
    .printed-exam {
      position: fixed;
      width: 0;
      height: 0;
      overflow: hidden;
      visibility: hidden;
    }
  }
  @page exam {
    margin: 15mm;
  }
  @media print {
    :global(:is(html, body, #app .page)):has(.printed-exam) {
      max-width: none;
      min-height: 0;
      padding: 0;
      background: none;
      color-scheme: light;
      page: exam;
    }
    :global(.page):has(.printed-exam) > :global(header),
    .screen {
      display: none;
    }
  }
</style>
