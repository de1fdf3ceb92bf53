<script lang="ts">
  import { saveText } from '../../ui/download.ts';
  import { fetchGradebook } from '../../net/questions.ts';
  import Button from '../../ui/Button.svelte';
  import { toasts } from '../../ui/toast-list.svelte.ts';
  import { gradebookCsv } from './gradebook.ts';
  import { reportWords } from './words.ts';

  /** Saves the gradebook of a class. It always has names, so it needs the instructor's secret. */
  type Props = { readonly code: string; readonly secret: string; readonly size?: 's' | 'm' };
  const { code, secret, size = 'm' }: Props = $props();

  async function save(): Promise<void> {
    const gradebook = await fetchGradebook(code, secret).catch(() => null);
    if (gradebook === null) toasts.show(reportWords.questionsFailed, 'fail');
    else if (gradebook.questions.length === 0) toasts.show(reportWords.gradebook.empty, 'fail');
    else saveText(`${code}-gradebook.csv`, 'text/csv', gradebookCsv(gradebook));
  }
</script>

<Button {size} onclick={() => void save()}>{reportWords.gradebook.save}</Button>
