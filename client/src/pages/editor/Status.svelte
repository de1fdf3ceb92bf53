<script lang="ts">
  import { tick } from 'svelte';
  import { fileCopies } from '#client/src/features/browser-data/file-copy.svelte.ts';
  import Button from '#client/src/ui/Button.svelte';
  import { focusPlace } from './fields/focus-place.ts';
  import { translationAt, type LocatedProblem } from './problems.ts';
  import Repairs from './Repairs.svelte';
  import { getSession } from './session.svelte.ts';
  import Untranslated from './Untranslated.svelte';
  import { t } from './messages.ts';

  /** Whether the draft is ready, or what is wrong and where. */
  let { loadTranslateView }: { readonly loadTranslateView: () => Promise<unknown> } = $props();

  const session = getSession();
  const { problem, isPlaying, marked, draft } = $derived(session);
  /** Slides that are checked before the right answer is known would have to be checked again. */
  const isAnswerNext = $derived(problem?.place === 'teacherAnswer');
  const verdict = $derived(
    problem !== null ? 'wrong' : marked.length > 0 ? 'stale' : isPlaying ? 'playing' : 'ready',
  );

  async function show({ anchor, slide, place }: LocatedProblem): Promise<void> {
    const language = translationAt(anchor ?? '');
    if (slide !== null) session.openSlide(slide);
    else if (language === null) session.view = 'experiment';
    else {
      session.openTranslation(language);
      // The view itself says so if it does not arrive.
      await loadTranslateView().catch(() => undefined);
    }
    await tick();
    focusPlace(place);
  }
</script>

<div class={['status h-stack h-wrap text-s', verdict]}>
  <p role="status" aria-busy={isPlaying}>
    {#if problem !== null}
      <b>{isPlaying ? t('check.playing') : t('check.notReady')}</b>
      {problem.where}: {problem.text}
    {:else if marked.length > 0}
      <b>{t('check.stale', { count: marked.length })}</b> {t('check.staleText', { count: marked.length })}
    {:else}
      <b>{isPlaying ? t('check.playing') : t('check.ready')}</b>
    {/if}
  </p>
  {#if !isAnswerNext}<Repairs />{/if}
  {#if problem?.anchor != null}
    <Button size="s" onclick={() => void show(problem)}>{t('check.show')}</Button>
  {/if}
  {#if marked.length > 0 && !isAnswerNext}
    <Button size="s" onclick={() => session.openNextMarked()}>
      {t('check.reread', { count: marked.length })}
    </Button>
  {/if}
  <Untranslated />
  {#if draft.failure === null && verdict !== 'wrong'}
    <span class="text-soft">
      {t(fileCopies.isNeeded(draft.id) ? 'storedForNow' : 'stored')}
    </span>
  {/if}
</div>

<style>
  .status {
    min-height: 3rem;
    padding: var(--space-1) var(--space-4);
    border-top: 2px solid var(--pending);
    background: var(--pending-tint);
  }
  .ready {
    border-color: var(--ok);
    background: var(--ok-tint);
  }
  .stale {
    border-color: var(--info);
    background: var(--info-tint);
  }
  .wrong {
    border-color: var(--fail);
    background: var(--fail-tint);
  }
  p {
    flex: 1 1 14rem;
    overflow-wrap: anywhere;
  }
  @media (max-width: 60rem) {
    span {
      display: none;
    }
  }
</style>
