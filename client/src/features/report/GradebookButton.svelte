<script lang="ts">
  import type { Gradebook } from '../../../../shared/wire/gradebook.ts';
  import { saveText } from '../../ui/download.ts';
  import { fetchGradebook } from '../../net/questions.ts';
  import Button from '../../ui/Button.svelte';
  import Dialog from '../../ui/Dialog.svelte';
  import { isSolo } from '../../ui/site.ts';
  import { toasts } from '../../ui/toast-list.svelte.ts';
  import FillGradebook from '../results/course-gradebook/FillGradebook.svelte';
  import { gradebookCsv } from './gradebook.ts';
  import { reportWords } from './words.ts';

  /** Saves a class's marks, as a table or in a course site's gradebook. They have names, so this needs the secret. */
  type Props = { readonly code: string; readonly secret: string; readonly size?: 's' | 'm' };
  const { code, secret, size = 'm' }: Props = $props();

  const words = reportWords.gradebook;
  let filling = $state.raw<Gradebook | null>(null);

  async function withGradebook(use: (gradebook: Gradebook) => void): Promise<void> {
    const gradebook = await fetchGradebook(code, secret).catch(() => null);
    if (gradebook === null) toasts.show(reportWords.questionsFailed, 'fail');
    else if (gradebook.questions.length === 0 && gradebook.polls === undefined)
      toasts.show(words.empty, 'fail');
    else use(gradebook);
  }

  function save(gradebook: Gradebook): void {
    if (gradebook.questions.length === 0) toasts.show(words.onlyPolls, 'fail');
    else saveText(`${code}-gradebook.csv`, 'text/csv', gradebookCsv(gradebook));
  }
</script>

<Button {size} onclick={() => void withGradebook(save)}>{words.save}</Button>
{#if !isSolo}
  <Button {size} aria-haspopup="dialog" onclick={() => void withGradebook((marks) => (filling = marks))}>
    {words.fill}
  </Button>
{/if}
{#if filling !== null}
  <Dialog title={words.fill} wide bind:open={() => true, () => (filling = null)}>
    <FillGradebook marks={filling} />
  </Dialog>
{/if}
