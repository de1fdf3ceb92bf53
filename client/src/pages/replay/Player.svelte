<script lang="ts">
  import { untrack, type ComponentProps, type Snippet } from 'svelte';
  import { hasOwnLanguage } from '#client/src/features/story/sections.ts';
  import type { StoryStep } from '#client/src/features/story/step.ts';
  import { retryLoad } from '#client/src/ui/retry-load.ts';
  import { everyFrame } from '#client/src/ui/frames.ts';
  import LoadFailed from '#client/src/ui/LoadFailed.svelte';
  import { followLessonLanguage } from '#client/src/ui/language.svelte.ts';
  import { announceMoments } from './announce-moments.svelte.ts';
  import type { Inspection } from './inspect/inspection.svelte.ts';
  import type Inspector from './inspect/Inspector.svelte';
  import { t } from './messages.ts';
  import { steer } from './playback/keys.ts';
  import { followsFootage } from './playback/moments.ts';
  import type { Playback } from './playback/playback.svelte.ts';
  import RecordingNotice from './RecordingNotice.svelte';
  import ScreenFooter from './ScreenFooter.svelte';
  import type { RunProps } from './screens/run-props.ts';
  import type RunScreenComponent from './screens/RunScreen.svelte';
  import StepPage from './screens/StepPage.svelte';
  import StepScreen from '#client/src/features/wall/story-step/StepScreen.svelte';
  import { offerPicture } from './shown-picture.svelte.ts';
  import { playerClock } from './timeline/clock.ts';
  import Timeline from './timeline/Timeline.svelte';

  /** The wall with a timeline under it, and Inspect beside it. These are two rows of `PlayerLayout`. */
  type Props = Pick<ComponentProps<typeof Inspector>, 'tools'> & {
    readonly playback: Playback;
    readonly inspection: Inspection;
    readonly isWide: boolean;
    /** Drawn on the cluster. */
    readonly controls?: RunProps['children'];
    /** More for a step's text; undefined for a step that has none. */
    readonly extraFor?: ((step: StoryStep) => Snippet | undefined) | undefined;
    /** What a reader can do here, in a line under the picture. */
    readonly actions?: Snippet;
    /** Takes the place of the picture, the timeline and its keys. */
    readonly cover?: { readonly screen: Snippet<[isImage: boolean]>; readonly close: () => void } | undefined;
  };
  const { playback, inspection, isWide, controls, extraFor, actions, cover, tools }: Props = $props();

  let RunScreen = $state.raw<typeof RunScreenComponent | 'failed'>();
  const loadInspect = () => retryLoad(() => import('./inspect/parts.ts'));

  const { chapter, step, run, opened, clusterAt, needsRecording } = $derived(playback);
  const view = $derived(clusterAt === null || RunScreen === undefined ? null : (run?.view ?? null));
  const isInspecting = $derived(inspection.isOpen && run !== null);

  followLessonLanguage(() =>
    hasOwnLanguage(chapter.chapter) ? chapter.chapter : (opened?.scenes?.[0]?.textScope ?? null),
  );
  $effect.pre(() => playback.sync(inspection.isOpen));
  $effect(() => everyFrame((realNow) => playback.tick(realNow, () => performance.now())));
  $effect(() => {
    if (!needsRecording || chapter.recording === null || untrack(() => RunScreen) !== undefined) return;
    retryLoad(() => import('./screens/RunScreen.svelte')).then(
      (loaded) => (RunScreen = loaded.default),
      () => (RunScreen = 'failed'),
    );
  });
  announceMoments(() => (cover === undefined ? playback : null));
  offerPicture(() => {
    if (cover !== undefined) return { picture: image, place: () => t('yourVersion') };
    const hasPicture = step !== null || (view !== null && RunScreen !== 'failed');
    return hasPicture ? { picture: image, place: () => playerClock(playback.offset) } : null;
  });

  function onkeydown(event: KeyboardEvent): void {
    if (cover === undefined && steer(playback, event)) event.preventDefault();
  }
</script>

<svelte:window {onkeydown} />

{#snippet screen(isImage: boolean)}
  {#if view !== null && run !== null && RunScreen !== 'failed' && RunScreen !== undefined}
    {#key run}
      <RunScreen
        {playback}
        {run}
        {view}
        choice={inspection.view}
        isWide={isWide || isImage}
        children={isImage ? undefined : controls}
      />
    {/key}
  {:else if step !== null && isImage}
    <StepScreen {chapter} {step} isStill isImage />
  {:else if step !== null}
    {const Step = $derived(isWide ? StepScreen : StepPage)}
    {#key `${chapter.id}/${step.key}`}
      <Step
        {chapter}
        {step}
        isStill={playback.isPlaying && run !== null && followsFootage(step)}
        children={extraFor?.(step)}
      />
    {/key}
  {:else if RunScreen === 'failed'}
    <LoadFailed />
  {:else if opened === null || run !== null}
    <p class="centered text-soft" role="status">{t('loading')}</p>
  {/if}
{/snippet}

{#snippet stage(isImage: boolean)}
  {#if cover !== undefined}
    {@render cover.screen(isImage)}
  {:else if isInspecting && run !== null}
    {#await loadInspect() then { InspectedStage }}
      {#key run}<InspectedStage {playback} {run} {inspection}>{@render screen(isImage)}</InspectedStage>{/key}
    {:catch}
      {@render screen(isImage)}
    {/await}
  {:else}
    {@render screen(isImage)}
  {/if}
{/snippet}

{#snippet image()}{@render stage(true)}{/snippet}

<main class={{ isWide, isInspecting }} data-step={step?.key ?? 'run'} data-at={view?.at}>
  <div class="wall">
    {#if opened !== null}
      <RecordingNotice {opened} onretry={() => playback.reload()} />
    {/if}
    <div class="screen">{@render stage(false)}</div>
    {#if cover === undefined}{@render actions?.()}{/if}
  </div>
  {#if isInspecting && run !== null}
    {#await loadInspect() then { Inspector }}
      {#key run}<Inspector {playback} {run} {inspection} {tools} />{/key}
    {:catch}
      <LoadFailed />
    {/await}
  {/if}
</main>
{#if cover === undefined}<Timeline {playback} />{:else}<ScreenFooter onclose={cover.close} />{/if}

<style>
  main {
    display: grid;
    grid-template: minmax(0, 1fr) / minmax(0, 1fr);
  }
  .isInspecting {
    grid-template-rows: max(20rem, 72%) max-content;
    overflow-y: auto;
  }
  .isInspecting.isWide {
    grid-template: minmax(0, 1fr) / minmax(0, 1fr) min(50vw, clamp(22rem, 36vw, 40rem));
  }
  .wall {
    display: flex;
    flex-direction: column;
    min-height: 0;
  }
  .screen {
    display: grid;
    flex: 1;
    grid-template: minmax(0, 1fr) / minmax(0, 1fr);
    min-height: 0;
  }
  /* The page scrolls here, so text takes the height that it needs, and a picture that of a small wall. */
  :global([data-layout='low']) .isInspecting {
    grid-template-rows: auto auto;
    overflow: visible;
  }
  :global([data-layout='low']) .screen {
    /* A narrow picture stacks its cards. */
    flex: 1 0 clamp(25rem, 60rem - 100vw, 36rem);
  }
  :global([data-layout='low']) .screen:has(:global([data-reflows])) {
    flex-basis: auto;
  }
</style>
