<script lang="ts">
  import { equal } from '#shared/base/json.ts';
  import { classroomOf } from '#shared/classroom/recording-id.ts';
  import NotMeButton from '#client/src/features/shared-browser/NotMeButton.svelte';
  import { t as storyText } from '#client/src/features/story/messages.ts';
  import Notes from '#client/src/features/story/Notes.svelte';
  import { totalNotes } from '#client/src/features/story/own-marks.ts';
  import { mayHaveEarlierAnswer } from '#client/src/features/story/questions.ts';
  import { t as savingText } from '#client/src/features/story/saving/messages.ts';
  import SaveButton from '#client/src/features/story/saving/SaveButton.svelte';
  import StoryLink from '#client/src/features/story/saving/StoryLink.svelte';
  import {
    loadForSeat,
    loadPublic,
    StoryLoader,
    type StoryRequest,
  } from '#client/src/features/story/story-loader.svelte.ts';
  import { storyPath } from '#client/src/features/story/story-path.ts';
  import StoryStatus from '#client/src/features/story/StoryStatus.svelte';
  import StorySummary from '#client/src/features/story/StorySummary.svelte';
  import { recordingOf } from '#client/src/net/http.ts';
  import { fetchOwnMarks } from '#client/src/net/questions.ts';
  import { t as questionText } from '#client/src/text/questions/messages.ts';
  import Button from '#client/src/ui/Button.svelte';
  import { pathOf } from '#client/src/ui/router.ts';
  import { SeatToken } from '../state/token.ts';

  /** This student's class so far, with the ways to keep it. Somebody who never joined gets the class's own story. */
  type Props = {
    readonly code: string;
    readonly isOver: boolean;
    /** Shown only if there is a story to save. */
    readonly savePrompt?: string;
  };
  const { code, isOver, savePrompt }: Props = $props();

  /** The teacher can correct the marks at any time, even after the class has ended and has no connection left. */
  const MARKS_CHECK_MS = 30_000;

  const token = $derived(new SeatToken(code, location.search).value);
  const seat = $derived(token === null ? undefined : { code, token });

  async function load(room: string): ReturnType<StoryRequest> {
    const loaded = seat === undefined ? 'private' : await loadForSeat(seat);
    const recording = loaded === 'private' ? await recordingOf(room) : null;
    return recording === null ? loaded : loadPublic(classroomOf(recording));
  }

  const loader = new StoryLoader(
    () => code,
    load,
    () => isOver,
  );
  const { loaded } = $derived(loader);
  const own = $derived(loaded?.own ?? null);
  const hasHiddenAnswers = $derived(own?.questions.some((question) => mayHaveEarlierAnswer(question, own)));
  /** A student who follows a link in mid-class must not leave their node. */
  const target = $derived(isOver ? undefined : '_blank');

  async function checkMarks(): Promise<void> {
    if (seat === undefined || own === null || document.hidden) return;
    const shown = own.marks;
    // The next check tries again.
    const marks = await fetchOwnMarks(seat.code, seat.token).catch(() => shown);
    if (!equal(marks, shown)) loader.retry();
  }

  $effect(() => {
    const timer = setInterval(() => void checkMarks(), MARKS_CHECK_MS);
    return () => clearInterval(timer);
  });

  // Keeps the pinned button off the page's last lines. Older phones have no `:has()`.
  $effect(() => {
    if (!isOver) return;
    document.body.style.paddingBottom = '5rem';
    return () => void (document.body.style.paddingBottom = '');
  });
</script>

<svelte:document onvisibilitychange={() => void checkMarks()} />

<div class="class v-stack contained gap-3">
  {#if savePrompt !== undefined && (loaded?.story.chapters.length ?? 0) > 0}
    <p class="text-soft">{savePrompt}</p>
  {/if}
  {#if isOver && seat !== undefined}<NotMeButton name={own?.name} {seat} {loaded} />{/if}
  {#if loaded === null}
    <StoryStatus {loader} />
  {:else}
    {#if loaded.story.chapters.length > 0}
      <div class={{ pinned: isOver }}><SaveButton {loaded} request={() => load(code)} /></div>
      <Button wide href={storyPath(loaded.story.id)} {target}>
        {savingText(own === null ? 'watchClass' : 'watch')}
      </Button>
      {#if loaded.seat !== undefined}<StoryLink seat={loaded.seat} />{/if}
    {/if}
    {#if own !== null}<Notes notes={totalNotes(own)} />{/if}
    {#if hasHiddenAnswers && !own?.marks.isPartial}
      <p class="text-s text-soft">{savingText('earlierAnswers')}</p>
    {/if}
    <StorySummary {loaded} {target} />
    {#if
      isOver || loaded.story.chapters.some((chapter) => chapter.kind === 'lesson' && chapter.learned !== null)
    }
      <Button wide href={pathOf({ name: 'revision' })} {target}>{storyText('revision')}</Button>
    {/if}
  {/if}
  {#if isOver}
    <Button wide href={pathOf({ name: 'interview', code })}>
      {questionText('interview')}
    </Button>
  {/if}
</div>

<style>
  .class {
    width: 100%;
    color: var(--ink);
    font-size: 1rem;
    text-align: start;
  }
  /* After class, saving stays in view. A dialog has it at its top. */
  .pinned:not(:global(dialog) *) {
    position: fixed;
    inset: auto 0 0;
    z-index: 10;
    padding: var(--space-2) max(var(--space-3), 50vw - 15rem) max(var(--space-2), env(safe-area-inset-bottom));
    border-top: 1px solid var(--line);
    background: var(--surface);
  }
</style>
