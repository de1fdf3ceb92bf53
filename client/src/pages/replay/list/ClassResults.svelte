<script lang="ts">
  import { problemOf } from '../../../features/sign-in/problem.ts';
  import { saveBlob, saveText } from '../../../ui/download.ts';
  import { exportClass } from '../../../net/classes.ts';
  import { InstructorKey } from '../../../net/instructor-key.ts';
  import { fetchQuestions } from '../../../net/questions.ts';
  import GradebookButton from '../../../features/report/GradebookButton.svelte';
  import { questionsCsv } from '../../../features/report/questions.ts';
  import Button from '../../../ui/Button.svelte';
  import CopyText from '../../../ui/CopyText.svelte';
  import { pathOf } from '../../../ui/router.ts';
  import { toasts } from '../../../ui/toast-list.svelte.ts';
  import EraseStudent from './EraseStudent.svelte';
  import { listWords as words } from './words.ts';

  /** What only a class's instructor can download and do. */
  type Props = {
    readonly id: string;
    readonly code: string;
    readonly secret: string;
    /** The private link was just replaced, so the instructor has no copy of it yet. */
    readonly isRecovered: boolean;
    readonly ondelete: () => void;
  };
  let { id, code, secret, isRecovered, ondelete }: Props = $props();

  let isExporting = $state(false);
  const showError = (error: unknown): void => toasts.show(problemOf(error), 'fail');

  async function saveQuestions(): Promise<void> {
    const questions = await fetchQuestions(code, secret, true);
    if (questions.length === 0) toasts.show(words.noQuestions, 'fail');
    else saveText(`${code}-questions.csv`, 'text/csv', questionsCsv(questions));
  }

  async function saveArchive(): Promise<void> {
    isExporting = true;
    try {
      saveBlob(`quorum-call-${id}.zip`, await exportClass(id, secret));
    } finally {
      isExporting = false;
    }
  }
</script>

<section class="card">
  <h2 class="text-l">{words.results}</h2>
  <div class="h-wrap">
    <GradebookButton {code} {secret} />
    <Button onclick={() => void saveQuestions().catch(showError)}>{words.questions}</Button>
    <Button disabled={isExporting} onclick={() => void saveArchive().catch(showError)}
      >{words.exportAll}</Button
    >
  </div>
  <p class="text-s text-soft">{words.resultsHint}</p>
  {#if isRecovered}
    <p class="text-s text-soft" role="status">{words.newLink}</p>
    <CopyText
      text={new InstructorKey(code).linkTo(secret, location.origin)}
      label={words.privateLink}
      secret
    />
  {/if}
  <div class="last h-wrap">
    <Button href={pathOf({ name: 'console', code })}>{words.console}</Button>
    <EraseStudent {code} {secret} />
    <Button tone="danger" onclick={ondelete}>{words.removeClass}</Button>
  </div>
</section>

<style>
  section {
    display: flex;
    flex-direction: column;
    gap: var(--space-3);
  }
  .last {
    justify-content: space-between;
    margin-top: auto;
  }
</style>
