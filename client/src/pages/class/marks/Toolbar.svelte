<script lang="ts">
  import { inEnglish } from '#shared/text/catalogue.ts';
  import type { GradebookScope } from '#shared/wire/gradebook.ts';
  import { PointRule } from '#shared/wire/points.ts';
  import { gradebookCsv } from '#client/src/features/report/gradebook.ts';
  import ScopeChooser from '#client/src/features/report/scope/ScopeChooser.svelte';
  import { coverageText } from '#client/src/features/report/scope/scopes.ts';
  import { problemOf } from '#client/src/features/sign-in/problem.ts';
  import { fetchGradebook } from '#client/src/net/marks.ts';
  import { t as common } from '#client/src/text/messages.ts';
  import Button from '#client/src/ui/Button.svelte';
  import Dialog from '#client/src/ui/Dialog.svelte';
  import { saveText } from '#client/src/ui/download.ts';
  import Segmented from '#client/src/ui/Segmented.svelte';
  import { isSolo } from '#client/src/ui/site.ts';
  import { toasts } from '#client/src/ui/toast-list.svelte.ts';
  import type { ClassMarks } from './class-marks.svelte.ts';
  import { t } from './messages.ts';

  /** Which marks are shown, what earns a point, and the two ways to export the table. */
  const { marks }: { readonly marks: ClassMarks } = $props();

  const loadFill = () => import('#client/src/features/results/course-gradebook/FillGradebook.svelte');
  const { table } = $derived(marks);
  const canExport = $derived(table !== null && !marks.isBusy);
  const rules = $derived(PointRule.options.map((value) => ({ value, label: t(`counts.${value}`) })));
  let counts = $derived(table?.counts);
  let isAnyPrediction = $derived(table?.predictions === 'any');
  const hasPredictions = $derived(table?.columns.some(({ isPrediction }) => isPrediction) === true);
  let scopeName = '';
  let isFilling = $state(false);

  function choose(scope: GradebookScope, name: string): void {
    scopeName = name;
    void marks.choose(scope);
  }

  async function download(): Promise<void> {
    const name = [marks.request.code, 'gradebook', scopeName].filter(Boolean).join('-');
    try {
      saveText(`${name}.csv`, 'text/csv', gradebookCsv(await fetchGradebook(marks.request)));
    } catch (error) {
      toasts.show(problemOf(error), 'fail');
    }
  }
</script>

<div class="toolbar h-stack h-wrap">
  <ScopeChooser parts={marks.parts} onchoose={choose} />
  {#if counts !== undefined}
    <div class="rule h-stack h-wrap">
      <span class="text-s text-strong" aria-hidden="true">{t('counts')}</span>
      <Segmented
        label={t('counts')}
        hideLabel
        compact
        options={rules}
        bind:value={counts}
        onchange={(chosen) => void marks.correct({ counts: chosen })}
      />
    </div>
  {/if}
  {#if hasPredictions && counts !== 'any'}
    <label class="h-stack text-s text-strong">
      <input
        type="checkbox"
        bind:checked={isAnyPrediction}
        onchange={() => void marks.correct({ predictions: isAnyPrediction ? 'any' : 'right' })}
      />
      {t('predictions')}
    </label>
  {/if}
  <div class="exports h-wrap">
    <Button size="s" disabled={!canExport} onclick={() => void download()}>{t('download')}</Button>
    {#if !isSolo}
      <Button size="s" disabled={!canExport} aria-haspopup="dialog" onclick={() => (isFilling = true)}>
        {t('fill')}
      </Button>
    {/if}
  </div>
</div>
{#if isFilling && table !== null}
  <Dialog title={t('fill')} wide bind:open={isFilling}>
    <div class="v-stack contained gap-3" lang="en">
      <p class="callout tint-accent text-s break-anywhere">{inEnglish(() => coverageText(table.parts))}</p>
      {#await loadFill() then { default: FillGradebook }}
        <FillGradebook marks={table} />
      {:catch}
        <p role="alert">{inEnglish(() => common('loadFailed'))}</p>
      {/await}
    </div>
  </Dialog>
{/if}

<style>
  .rule {
    row-gap: var(--space-1);
  }
  label {
    min-height: 2.25rem;
  }
  input {
    flex: none;
    width: 1.25rem;
    height: 1.25rem;
    margin: 0;
    accent-color: var(--ink);
  }
  @media (min-width: 60rem) {
    .rule {
      margin-inline: var(--space-2);
    }
    .exports {
      margin-inline-start: auto;
    }
  }
</style>
