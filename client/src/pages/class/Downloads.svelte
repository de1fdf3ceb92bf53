<script lang="ts">
  import type { PastQuestion } from '#shared/wire/past-question.ts';
  import { questionsCsv } from '#client/src/features/report/questions.ts';
  import { problemOf } from '#client/src/features/sign-in/problem.ts';
  import SaveButton from '#client/src/features/story/saving/SaveButton.svelte';
  import { loadPublic } from '#client/src/features/story/story-loader.svelte.ts';
  import { exportClass } from '#client/src/net/classes.ts';
  import { fetchQuestions } from '#client/src/net/questions.ts';
  import type { OwnRoom } from '#client/src/net/recordings.ts';
  import Button from '#client/src/ui/Button.svelte';
  import { saveBlob, saveText } from '#client/src/ui/download.ts';
  import { toasts } from '#client/src/ui/toast-list.svelte.ts';
  import { t } from './messages.ts';

  /** The files about a whole class. Only its instructor, who has `room`, gets its questions and anybody's name. */
  let { id, room }: { readonly id: string; readonly room: OwnRoom | null } = $props();

  type Kind = 'report' | 'questions' | 'archive';
  let withNames = $state(false);
  let preparing = $state<Kind | null>(null);

  async function prepare(kind: Kind, save: () => Promise<void>): Promise<void> {
    preparing = kind;
    await save().catch((error: unknown) => toasts.show(problemOf(error), 'fail'));
    preparing = null;
  }

  async function loadQuestions(): Promise<readonly PastQuestion[]> {
    return room === null ? [] : await fetchQuestions(room.code, room.secret, withNames);
  }

  async function saveReport(): Promise<void> {
    const { saveClassReport } = await import('#client/src/features/report/class-report.ts');
    await saveClassReport(id, await loadQuestions());
  }

  async function saveQuestions({ code }: OwnRoom): Promise<void> {
    const questions = await loadQuestions();
    if (questions.length === 0) toasts.show(t('downloads.noQuestions'), 'fail');
    else saveText(`${code}-questions.csv`, 'text/csv', questionsCsv(questions));
  }

  async function saveArchive({ secret }: OwnRoom): Promise<void> {
    saveBlob(`quorum-call-${id}.zip`, await exportClass(id, secret));
  }
</script>

{#snippet download(kind: Kind, save: () => Promise<void>)}
  <div class="v-stack contained">
    <Button disabled={preparing !== null} onclick={() => void prepare(kind, save)}>
      {t(`downloads.${kind}`)}
    </Button>
    <p class="text-s text-soft" aria-live="polite">
      {t(preparing === kind ? 'downloads.preparing' : `downloads.${kind}Text`)}
    </p>
  </div>
{/snippet}

<section class="card v-stack contained gap-3">
  <h2 class="text-l">{t('downloads.title')}</h2>
  <div class="files">
    <div class="v-stack contained">
      <SaveButton request={() => loadPublic(id)} size="m" tone="plain" label={t('downloads.story')} />
      <p class="text-s text-soft">{t('downloads.storyText')}</p>
    </div>
    {@render download('report', saveReport)}
    {#if room !== null}
      {const own = $derived(room)}
      {@render download('questions', () => saveQuestions(own))}
      {@render download('archive', () => saveArchive(own))}
    {/if}
  </div>
  {#if room !== null}
    <label class="h-stack text-s">
      <input type="checkbox" bind:checked={withNames} />
      {t('downloads.names')}
    </label>
  {/if}
</section>

<style>
  .files {
    display: grid;
    grid-template-columns: repeat(auto-fill, minmax(min(16rem, 100%), 1fr));
    gap: var(--space-4);
    align-items: start;
  }
  label {
    min-height: 2rem;
  }
</style>
