<script lang="ts">
  import type { Gradebook } from '#shared/wire/gradebook.ts';
  import { saveText } from '../../ui/download.ts';
  import { fetchGradebook } from '../../net/questions.ts';
  import { t as common } from '../../text/messages.ts';
  import Button from '../../ui/Button.svelte';
  import Dialog from '../../ui/Dialog.svelte';
  import { isSolo } from '../../ui/site.ts';
  import { toasts } from '../../ui/toast-list.svelte.ts';
  import ScopedMarks from './scope/ScopedMarks.svelte';
  import { coverageText } from './scope/scopes.ts';
  import { gradebookCsv, hasColumns } from './gradebook.ts';
  import { reportWords } from './words.ts';

  /** Saves a class's marks, as a table or in a course site's gradebook. They have names, so this needs the secret. */
  type Props = { readonly code: string; readonly secret: string; readonly size?: 's' | 'm' };
  const { code, secret, size = 'm' }: Props = $props();

  const loadFill = () => import('../results/course-gradebook/FillGradebook.svelte');
  const words = reportWords.gradebook;
  let opened = $state.raw<{ readonly dialog: 'choose' | 'fill'; readonly whole: Gradebook } | null>(null);

  async function withGradebook(use: (gradebook: Gradebook) => void): Promise<void> {
    const gradebook = await fetchGradebook(code, secret).catch(() => null);
    if (gradebook === null) toasts.show(reportWords.questionsFailed, 'fail');
    else if (gradebook.parts === undefined) toasts.show(words.empty, 'fail');
    else use(gradebook);
  }

  function open(dialog: 'choose' | 'fill'): void {
    void withGradebook((whole) => (opened = { dialog, whole }));
  }

  function saveWhole(gradebook: Gradebook): void {
    if (!hasColumns(gradebook)) return toasts.show(words.onlyPolls, 'fail');
    save(gradebook, '');
    toasts.show(coverageText(gradebook));
  }

  function save(gradebook: Gradebook, choice: string): void {
    const suffix = choice.match(/[\p{L}\p{N}]+/gu) ?? [];
    saveText(`${[code, 'gradebook', ...suffix].join('-')}.csv`, 'text/csv', gradebookCsv(gradebook));
  }
</script>

<Button {size} onclick={() => void withGradebook(saveWhole)}>{words.save}</Button>
{#if !isSolo}
  <Button {size} aria-haspopup="dialog" onclick={() => open('choose')}>{words.choose}</Button>
  <Button {size} aria-haspopup="dialog" onclick={() => open('fill')}>{words.fill}</Button>
{/if}
{#if opened !== null}
  {@const { dialog, whole } = opened}
  <Dialog title={words[dialog]} wide bind:open={() => true, () => (opened = null)}>
    <ScopedMarks {whole} load={(scope) => fetchGradebook(code, secret, scope)}>
      {#snippet children(marks, choice)}
        {#if dialog === 'fill'}
          {#await loadFill() then { default: FillGradebook }}
            <FillGradebook {marks} />
          {:catch}
            <p role="alert">{common('loadFailed')}</p>
          {/await}
        {:else if hasColumns(marks)}
          <div><Button tone="primary" onclick={() => save(marks, choice)}>{words.saveChosen}</Button></div>
        {:else}
          <p class="text-s">{words.onlyPolls}</p>
        {/if}
      {/snippet}
    </ScopedMarks>
  </Dialog>
{/if}
