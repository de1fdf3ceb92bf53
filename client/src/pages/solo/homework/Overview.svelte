<script lang="ts">
  import { saveText } from '../../../ui/download.ts';
  import Button from '../../../ui/Button.svelte';
  import Dialog from '../../../ui/Dialog.svelte';
  import Field from '../../../ui/Field.svelte';
  import Page from '../../../ui/Page.svelte';
  import { common } from '../../../text/common.ts';
  import StorageNotice from './StorageNotice.svelte';
  import type { AssignedLesson, Assignment } from './assignment.ts';
  import type { HomeworkProgress } from './progress.svelte.ts';
  import { NAME_MAX, resultFileName, scoreOf } from './result-file.ts';
  import { homeworkWords } from './words.ts';

  /** The lessons of a homework with the student's results, and the file to hand in. */
  type Props = {
    readonly assignment: Assignment;
    readonly progress: HomeworkProgress;
    readonly onplay: (lesson: AssignedLesson) => void;
    readonly onclear: () => Promise<void>;
  };
  let { assignment, progress, onplay, onclear }: Props = $props();

  const t = homeworkWords.overview;
  const { lessons } = $derived(assignment);
  const unfinished = $derived(lessons.filter(({ key }) => progress.results[key]?.isFinished !== true));
  const hasStarted = $derived(lessons.some(({ key }) => progress.results[key] !== undefined));
  let error = $state<string | null>(null);
  let savedAs = $state<string | null>(null);
  let isClearing = $state(false);

  function save(event: SubmitEvent): void {
    event.preventDefault();
    error = /[\p{L}\p{N}]/u.test(progress.name) ? null : t.nameMissing;
    if (error !== null) return;
    const file = progress.toFile(
      lessons.map(({ key }) => key),
      new Date(),
    );
    savedAs = resultFileName(file.name, assignment.title);
    saveText(savedAs, 'application/json', `${JSON.stringify(file, null, 2)}\n`);
  }

  async function clear(): Promise<void> {
    await onclear();
    isClearing = false;
    savedAs = null;
  }
</script>

<Page title="{t.homework}: {assignment.title} · {common.product}">
  <div class="overview">
    <div>
      <p class="eyebrow">{t.homework}</p>
      <h1 dir="auto">{assignment.title}</h1>
      <p class="soft">{t.finished(lessons.length - unfinished.length, lessons.length)}</p>
    </div>
    <StorageNotice storage={progress.isUnstored ? 'unstored' : 'saved'} isHomework />
    <ol>
      {#each lessons as lesson (lesson.key)}
        {@const result = progress.results[lesson.key]}
        {@const action = result === undefined ? t.start : result.isFinished ? t.review : t.resume}
        <li class="card">
          <div>
            <h2 dir="auto">{lesson.title}</h2>
            <p class={result?.isFinished ? 'done' : 'soft'}>
              {#if result === undefined}{t.notStarted(lesson.minutes)}
              {:else if result.isFinished}{t.score(scoreOf([result]))}
              {:else}{t.inProgress}{/if}
            </p>
          </div>
          <Button
            tone={lesson === unfinished[0] ? 'primary' : 'plain'}
            aria-label="{action}: {lesson.title}"
            onclick={() => onplay(lesson)}>{action}</Button
          >
        </li>
      {/each}
    </ol>
    {#if hasStarted}
      <form class="card" onsubmit={save} novalidate>
        <h2>{t.handIn}</h2>
        <Field label={t.name} bind:value={progress.name} {error} maxlength={NAME_MAX} autocomplete="name" />
        <Button type="submit" tone={unfinished.length === 0 ? 'primary' : 'plain'} wide>{t.save}</Button>
        <p role="status" class="done">{savedAs === null ? '' : t.saved(savedAs, unfinished.length)}</p>
        <p class="soft">{t.aboutFile}</p>
      </form>
      <Button tone="quiet" size="s" onclick={() => (isClearing = true)}>{t.clear}</Button>
    {:else}
      <p class="soft">{t.how}</p>
    {/if}
  </div>
</Page>

<Dialog title={t.clearTitle} bind:open={isClearing}>
  <p>{t.clearText}</p>
  <Button tone="danger" onclick={() => void clear()}>{t.clearConfirm}</Button>
  <Button onclick={() => (isClearing = false)}>{t.cancel}</Button>
</Dialog>

<style>
  .overview,
  ol,
  form {
    display: grid;
    grid-template-columns: minmax(0, 1fr);
    gap: var(--space-3);
    overflow-wrap: anywhere;
  }
  h1 {
    margin-block: var(--space-1);
    font-size: var(--text-xl);
  }
  h2 {
    font-size: var(--text-m);
    text-wrap: wrap;
  }
  li {
    display: grid;
    grid-template-columns: minmax(0, 1fr) auto;
    align-items: center;
    gap: var(--space-3);
    padding: var(--space-3) var(--space-4);
  }
  .soft,
  .done {
    color: var(--ink-soft);
    font-size: var(--text-s);
  }
  .done {
    color: var(--ok);
    font-weight: 600;
  }
</style>
