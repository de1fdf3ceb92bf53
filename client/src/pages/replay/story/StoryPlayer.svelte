<script lang="ts">
  import type { Snippet } from 'svelte';
  import { MediaQuery } from 'svelte/reactivity';
  import { t } from '../../../features/story/messages.ts';
  import { journeyLoaderOf } from '../../../features/story/own-journeys.ts';
  import SaveButton from '../../../features/story/saving/SaveButton.svelte';
  import { sectionsOf } from '../../../features/story/sections.ts';
  import SlowMotionButton from '../../../features/story/SlowMotionButton.svelte';
  import StepView from '../../../features/story/StepView.svelte';
  import type { LoadedStory, StoryRequest } from '../../../features/story/story-loader.svelte.ts';
  import { storyPath, toolsPath } from '../../../features/story/story-path.ts';
  import { t as common } from '../../../text/messages.ts';
  import { t as playerText } from './messages.ts';
  import { PRODUCT_NAME } from '../../../text/product.ts';
  import { announce } from '../../../ui/announce.svelte.ts';
  import Button from '../../../ui/Button.svelte';
  import { router } from '../../../ui/router.svelte.ts';
  import { pathOf } from '../../../ui/router.ts';
  import { findPlace, momentOf, nextLabel, placesOf } from './places.ts';

  /** A story, one step at a time. It fills the screen, and Next is always in view. */
  type Props = {
    readonly loaded: LoadedStory;
    readonly start: string;
    readonly request: StoryRequest;
    /** A student's link opens no recording, and its reader came to save the file. */
    readonly isLinked?: boolean;
    /** Shown above each step. It is told whether the step is the first or the last. */
    readonly notice?: Snippet<[boolean]>;
  };
  const { loaded, start, request, isLinked = false, notice }: Props = $props();

  const FORWARD = ['ArrowRight', 'PageDown'];
  const BACKWARD = ['ArrowLeft', 'PageUp'];
  const wide = new MediaQuery('(min-aspect-ratio: 5/4)');

  let address = $derived(start);
  /** Changes to play a step's motion again. */
  let showing = $state(0);
  const sections = $derived(sectionsOf(loaded));
  const places = $derived(placesOf(sections));
  const index = $derived(findPlace(places, address));
  const place = $derived(places[index]);

  function go(target: number): void {
    const next = places[target];
    if (next === undefined) return;
    address = next.address;
    router.remember(storyPath(loaded.story.id, address));
    announce(`${next.section.title}. ${next.step.heading}`);
  }

  /** A presenter's clicker sends these keys. */
  function onkeydown(event: KeyboardEvent): void {
    if (event.target instanceof HTMLSelectElement || event.altKey || event.ctrlKey || event.metaKey) return;
    // The story waits behind a dialog.
    if (document.querySelector('dialog[open]') !== null) return;
    const direction = Number(FORWARD.includes(event.key)) - Number(BACKWARD.includes(event.key));
    if (direction === 0) return;
    event.preventDefault();
    go(index + direction);
  }
</script>

<svelte:head><title>{t(loaded.own === null ? 'theClass' : 'myClass')} · {PRODUCT_NAME}</title></svelte:head>
<svelte:window {onkeydown} />

{#if place !== undefined}
  {@const { section, step } = place}
  {@const { chapter } = section}
  {@const loadJourney = step.hasOwnResult ? journeyLoaderOf(loaded, chapter) : null}
  <div class={['player', { wide: wide.current }]}>
    <header>
      <h1>
        <span dir="auto" lang={section.lang}>{section.title}</span>
        <select
          aria-label={t('chapters')}
          value={section.id}
          onchange={({ currentTarget }) => go(findPlace(places, currentTarget.value))}
        >
          {#each sections as { id, title, lang } (id)}<option value={id} {lang}>{title}</option>{/each}
        </select>
      </h1>
      {#if isLinked}
        <div class="keep"><SaveButton {loaded} {request} size="m" /></div>
      {:else if chapter !== null && chapter.state !== 'gone'}
        <a
          href={toolsPath(section.own?.recording ?? chapter.recording, {
            at: momentOf(place),
            back: place.address,
          })}
        >
          {playerText('analyse')}
        </a>
      {/if}
      <div
        class="progress"
        role="img"
        aria-label={playerText('progress', { number: index + 1, count: places.length })}
      >
        {#each sections as one (one.id)}
          {@const done = places.slice(0, index + 1).filter((each) => each.section === one).length}
          <span style:--share="{(100 * done) / one.steps.length}%"></span>
        {/each}
      </div>
    </header>
    {#key `${place.address} ${showing}`}
      <!-- A part that scrolls must be reachable by keyboard. -->
      <!-- svelte-ignore a11y_no_noninteractive_tabindex -->
      <main tabindex="0" data-step={step.key}>
        {@render notice?.(index === 0 || index === places.length - 1)}
        <StepView {step} isWide={wide.current} />
        {#if loadJourney !== null}<SlowMotionButton load={loadJourney} />{/if}
        {#if step.figure?.kind === 'cut' || step.figure?.kind === 'moment'}
          <button class="again" type="button" onclick={() => showing++}>{playerText('again')}</button>
        {:else if chapter === null}
          {#if !isLinked}<div class="save"><SaveButton {loaded} {request} /></div>{/if}
          <nav aria-label={t('title.ending')}>
            <a href={pathOf({ name: 'revision' })}>{t('revision')}</a>
            <a href={pathOf({ name: 'home' })}>{common('toStart')}</a>
          </nav>
        {/if}
      </main>
    {/key}
    <footer>
      <Button size="l" aria-disabled={index === 0} onclick={() => go(index - 1)}>{playerText('back')}</Button>
      <Button
        size="l"
        tone={chapter === null ? 'plain' : 'primary'}
        wide
        onclick={() => go((index + 1) % places.length)}
      >
        {nextLabel(place, places[index + 1])}
      </Button>
    </footer>
  </div>
{/if}

<style>
  .player {
    --picture-size: 40dvh;
    --scene-height: min(52dvh, 105cqw);
    --scene-text: 1em;
    display: grid;
    grid-template: auto minmax(0, 1fr) auto / minmax(0, 1fr);
    max-width: 40rem;
    height: 100vh;
    height: 100dvh;
    margin: 0 auto;
    font-size: 1rem;
  }
  .wide {
    /* A phone that is held sideways has little room between the heading and the buttons. */
    --picture-size: clamp(40dvh, 100dvh - 13rem, 54dvh);
    --scene-height: 52dvh;
    max-width: none;
    padding-inline: max(0px, 50vw - 32em);
    font-size: max(1rem, min(2vw, 3.5dvh));
  }
  header {
    display: grid;
    grid-template-columns: minmax(0, 1fr) auto;
    gap: 0 0.75em;
    align-items: center;
    padding: 0 12px 0.5em;
  }
  h1 {
    position: relative;
    display: flex;
    gap: 0.5em;
    align-items: center;
    justify-self: start;
    max-width: 100%;
    min-height: var(--target);
    padding-block: 0.15em;
    font-size: min(1em, 6vw);
    overflow-wrap: anywhere;
  }
  h1::after {
    content: '';
    flex: none;
    width: 0.45em;
    height: 0.45em;
    border: solid;
    border-width: 0 2px 2px 0;
    rotate: 45deg;
    translate: 0 -25%;
  }
  h1:has(:focus-visible) {
    outline: 3px solid var(--focus);
  }
  /* The title opens the browser's own list of chapters. */
  select {
    position: absolute;
    inset: 0;
    width: 100%;
    opacity: 0;
  }
  a,
  .again {
    display: inline-flex;
    align-items: center;
    min-height: var(--target);
    font-size: min(0.9em, 5.5vw);
    font-weight: 650;
  }
  .again {
    flex: none;
    align-self: start;
    padding: 0;
    border: 0;
    background: none;
    color: var(--accent);
    text-decoration: underline;
    text-underline-offset: 0.18em;
  }
  .keep {
    max-width: 50vw;
    padding-block: 4px;
  }
  .progress {
    display: flex;
    grid-column: 1 / -1;
    gap: 3px;
  }
  .progress span {
    flex: 1;
    height: 0.25em;
    border-radius: var(--radius-pill);
    background: linear-gradient(to right, var(--ink) var(--share), var(--line) var(--share));
  }
  main {
    display: flex;
    flex-direction: column;
    gap: 0.6em;
    padding: 0.3em 12px 0;
    overflow-y: auto;
    outline-offset: -3px;
  }
  /* Text that continues below fades out. */
  main::after {
    content: '';
    position: sticky;
    bottom: 0;
    flex: 0 0 1.2em;
    margin-top: -0.6em;
    background: linear-gradient(transparent, var(--ground));
    pointer-events: none;
  }
  .save {
    position: sticky;
    bottom: 0;
    z-index: 1;
    padding-block: 4px;
    background: var(--ground);
  }
  nav {
    display: flex;
    flex-wrap: wrap;
    gap: 0 1.5em;
  }
  footer {
    /* The buttons' labels stay whole on a narrow phone. */
    --text-l: min(1.25rem, 5.5vw);
    display: grid;
    grid-template-columns: auto minmax(0, 1fr);
    gap: 8px;
    padding: 8px 12px max(8px, env(safe-area-inset-bottom));
    border-top: 1px solid var(--line);
  }
  .wide footer {
    grid-template-columns: auto minmax(0, 20rem);
    justify-content: end;
    border: 0;
  }
  @media (max-height: 28rem) {
    footer {
      padding-block: 4px;
    }
    footer :global(.button) {
      min-height: var(--target);
      padding-block: 0;
    }
  }
</style>
