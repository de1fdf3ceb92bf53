<script lang="ts">
  import Info from '@lucide/svelte/icons/info';
  import RotateCcw from '@lucide/svelte/icons/rotate-ccw';
  import type { Attachment } from 'svelte/attachments';
  import type { DeckSlide } from '#shared/teaching/rehearsal/deck.ts';
  import ExplanationText from '#client/src/features/explanation/ExplanationText.svelte';
  import Dialog from '#client/src/ui/Dialog.svelte';
  import LessonText from '#client/src/ui/LessonText.svelte';
  import DeckSlideView from '#client/src/features/slides/deck/DeckSlideView.svelte';
  import { t as explainText } from '../../student/explain/messages.ts';
  import { t } from './messages.ts';

  /** One slide that fills its window or frame. Its motion restarts whenever it comes into view. */
  const { slide, title }: { readonly slide: DeckSlide; readonly title: string } = $props();

  const VISIBLE_SHARE = 0.5;

  let plays = $state(0);
  let isExplaining = $state(false);

  const playWhenVisible: Attachment = (element) => {
    const observer = new IntersectionObserver(
      (entries) => {
        if (entries.some(({ intersectionRatio }) => intersectionRatio >= VISIBLE_SHARE)) plays++;
      },
      { threshold: VISIBLE_SHARE },
    );
    observer.observe(element);
    return () => observer.disconnect();
  };

  /** A click would move the focus into the frame, and a clicker's keys would no longer reach the page around it. */
  function keepFocusOutside(event: MouseEvent): void {
    if (window.parent !== window) event.preventDefault();
  }
</script>

<svelte:window onmousedown={keepFocusOutside} />
<svelte:head>
  <title>{title}</title>
</svelte:head>

<main {@attach playWhenVisible}>
  <h1 class="unseen"><LessonText text={title} inline /></h1>
  {#key plays}<DeckSlideView {slide} {title} />{/key}
  <button
    class="centered text-soft"
    type="button"
    aria-label={t('playAgain')}
    title={t('playAgain')}
    onclick={() => plays++}
  >
    <RotateCcw size={18} aria-hidden="true" />
  </button>
  {#if slide.explanation !== null}
    <button
      class="explain centered text-soft"
      type="button"
      aria-haspopup="dialog"
      aria-label={explainText('explain')}
      title={explainText('explain')}
      onclick={() => (isExplaining = true)}
    >
      <Info size={18} aria-hidden="true" />
    </button>
    <Dialog title={explainText('explanation')} bind:open={isExplaining} wide>
      <ExplanationText {...slide.explanation} />
    </Dialog>
  {/if}
</main>

<style>
  main {
    position: fixed;
    inset: 0;
    /* The buttons get a strip of their own, because a slide's header can fill its whole width. */
    padding-top: 2rem;
  }
  button {
    position: absolute;
    inset: 0.2rem 0.2rem auto auto;
    width: 1.75rem;
    height: 1.75rem;
    padding: 0;
    border: 0;
    border-radius: var(--radius-pill);
    background: var(--surface);
  }
  @media screen and (max-width: 32rem) {
    main {
      --timeline-overflow: auto;
    }
  }
  .explain {
    right: 2.2rem;
  }
  @media print {
    main {
      padding-top: 0;
    }
    button {
      display: none;
    }
  }
</style>
