<script lang="ts">
  import { onDestroy, untrack, type Component } from 'svelte';
  import { joinSentences } from '#shared/text/lists.ts';
  import type { StoppedAct } from '#shared/wire/interlude.ts';
  import type { BegunLesson } from '#shared/wire/solo.ts';
  import {
    languagesOf,
    PAGE_LANGUAGES,
    startingLanguage,
  } from '#client/src/features/lesson-picker/lesson-languages.ts';
  import { t as common } from '#client/src/text/messages.ts';
  import { t as stoppedText } from '#client/src/text/stopped/messages.ts';
  import Button from '#client/src/ui/Button.svelte';
  import { language } from '#client/src/ui/language.svelte.ts';
  import { retryLoad } from '#client/src/ui/retry-load.ts';
  import Problem from './Problem.svelte';
  import type { ClassViewProps, LiveClassProps } from './class-view.ts';
  import { FIXED_LANGUAGE } from './fixed-language.ts';
  import type { HomeworkHooks } from './homework-hooks.ts';
  import type { LearningHooks } from './learning/learning-hooks.ts';
  import { t } from './messages.ts';
  import { SoloClass, type ClassSpec } from './solo-class.svelte.ts';

  /** Starts or resumes a class in this tab, and shows it or says why not. */
  type Props = {
    readonly spec: ClassSpec;
    readonly homework?: HomeworkHooks | null;
    readonly learning?: LearningHooks | null;
  };
  type LoadedView =
    | { readonly View: Component<ClassViewProps> }
    | { readonly LiveClass: Component<LiveClassProps> };
  let { spec, homework = null, learning = null }: Props = $props();

  const lesson = untrack(() => ('lesson' in spec.opening ? spec.opening.lesson : null));
  /** It outranks the page's, which cannot be every language that a lesson file has. */
  let chosenLanguage = FIXED_LANGUAGE;
  const solo = new SoloClass(
    untrack(() => spec),
    (source) => chosenLanguage ?? startingLanguage(source),
  );
  const { view, opening } = untrack(() => spec);
  let isViewStalled = $state(false);
  const loadingView = retryLoad(loadView, () => (isViewStalled = true));
  // The markup reports a failure only once it shows the view.
  loadingView.catch(() => undefined);
  const current = $derived(solo.state);
  const running = $derived(current.kind === 'running' ? current : null);
  const showsView = $derived(running !== null || (view === 'live-class' && current.kind === 'starting'));
  /** Reset whenever the class is started again. */
  let stoppedAct: StoppedAct | null = $derived.by(() => {
    void current;
    return null;
  });
  onDestroy(() => solo.close());
  $effect(() => {
    if (current.kind === 'running') untrack(() => learning?.onstart());
  });

  /** A lesson's player does without the console's code. */
  async function loadView(): Promise<LoadedView> {
    // In one expression, the build would preload the files of all three.
    if (view === 'live-class') return { LiveClass: (await import('./live-class/LiveClass.svelte')).default };
    if (view === 'room') return { View: (await import('./Room.svelte')).default };
    const { default: Player, preloadLesson } = await import('./player/Player.svelte');
    if (lesson !== null) void preloadLesson(lesson);
    return { View: Player };
  }

  function startIn(tag: string): void {
    chosenLanguage = tag;
    // The lesson loads its translation again, and is playable without.
    if (PAGE_LANGUAGES.includes(tag)) language.choose(tag).catch(() => undefined);
    solo.startOver();
  }

  /** A stored class has the text and the language of an earlier visit, which a lesson keeps only once it has begun. */
  function renewUnbegunLesson(storedLanguage: string): void {
    if (current.kind !== 'running' || !current.isResumed) return;
    chosenLanguage ??= storedLanguage;
    untrack(() => solo.startOver());
  }

  /** A resumed class keeps the lesson that it began with, so only the class knows its version and its questions. */
  function withLesson(hooks: HomeworkHooks, begun: BegunLesson | null): HomeworkHooks {
    return { ...hooks, onresult: (result) => hooks.onresult({ ...result, ...begun }) };
  }
</script>

{#snippet waiting(isStalled: boolean)}
  {#if isStalled}
    <Problem title={t('problem.stalled')} text={t('problem.stalledText')} {homework} />
  {:else}
    <p role="status">{t('starting')}</p>
  {/if}
{/snippet}

{#if stoppedAct !== null}
  <Problem
    title={stoppedText('title', { part: stoppedAct })}
    text={joinSentences(stoppedText('why'), stoppedText('marks'))}
    {homework}
  >
    <Button tone="primary" wide onclick={() => solo.startOver()}>{t('startOver')}</Button>
  </Problem>
{:else if showsView}
  {#key solo.startCount}
    {#await loadingView}
      {@render waiting(isViewStalled)}
    {:then loaded}
      {#if 'LiveClass' in loaded && 'system' in opening}
        <loaded.LiveClass
          {opening}
          {running}
          storage={solo.storage}
          {homework}
          {learning}
          onstartover={() => solo.startOver()}
          onstop={(part) => (stoppedAct = part)}
        />
      {:else if 'View' in loaded && running !== null}
        <loaded.View
          keys={running.keys}
          post={running.post}
          storage={solo.storage}
          homework={homework && withLesson(homework, running.lesson)}
          {learning}
          languages={lesson === null || FIXED_LANGUAGE !== null ? [] : languagesOf(lesson)}
          onlanguage={startIn}
          oncover={renewUnbegunLesson}
          isBuiltIn={typeof lesson === 'string'}
          onstartover={() => solo.startOver()}
          onstop={(part) => (stoppedAct = part)}
        />
      {/if}
    {:catch}
      <Problem title={t('problem.failed')} {homework} />
    {/await}
  {/key}
{:else if current.kind === 'elsewhere'}
  <Problem title={t('problem.elsewhere')} text={t('problem.elsewhereText')} {homework}>
    <Button tone="primary" wide onclick={() => solo.useHere()}>{t('problem.useHere')}</Button>
  </Problem>
{:else if current.kind === 'refused'}
  <Problem
    title={t('problem.refused')}
    text={t('problem.refusedText', { reason: current.message })}
    {homework}
  />
{:else if current.kind === 'failed'}
  <Problem title={t('problem.failed')} text={t('problem.failedText')} {homework}>
    <Button tone="primary" wide onclick={() => solo.useHere()}>{common('tryAgain')}</Button>
    <Button wide onclick={() => solo.startOver()}>{t('startOver')}</Button>
  </Problem>
{:else}
  {@render waiting(current.kind === 'stalled')}
{/if}

<style>
  p {
    padding: var(--space-8) var(--space-4);
    color: var(--ink-faint);
    text-align: center;
  }
</style>
