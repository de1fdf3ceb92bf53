<script lang="ts">
  import { widthOf } from '#shared/text/width.ts';
  import LessonText from '#client/src/ui/LessonText.svelte';
  import Fitted from './Fitted.svelte';
  import { ONE_LINE_CHARACTERS, type FrameHeadlineText } from './frame-headline.ts';

  /** The frame's headline and its sentence, as two cells of the frame's header. */
  type Props = {
    readonly headline: FrameHeadlineText;
    readonly level: 1 | 2;
    /** The sentence keeps clear of the header's corner. */
    readonly isNarrow: boolean;
    /** The sentence keeps its line while it is empty, so that the headline stays when an outcome arrives. */
    readonly isSlide: boolean;
  };
  const { headline, level, isNarrow, isSlide }: Props = $props();

  const { text, tone = 'info', term = '', detail = '', stress = '', textScope: scope } = $derived(headline);
  const hasSentence = $derived(term !== '' || detail !== '' || stress !== '');
  const isLong = $derived(widthOf(text) > ONE_LINE_CHARACTERS);
</script>

<div class={['headline', { isSlide, isLong }]} data-caption={isSlide ? '' : undefined}>
  <Fitted><LessonText {text} {scope} heading={{ level, class: 'text' }} /></Fitted>
</div>
{#if hasSentence || isSlide}
  <div class={['sentence', { isNarrow, isSlide }]} data-caption={isSlide ? '' : undefined}>
    <Fitted maxHeight="calc(var(--sentence-height, 2.05em) / var(--fit, 1))">
      <p>
        <!-- The sentence stays on its headline's side, whatever its parts' languages. -->
        <LessonText {text} {scope}>
          {#if term !== ''}
            <b class={tone}><LessonText text={term} {scope} inline /></b>
          {/if}
          <LessonText text={detail} {scope} inline />
          {#if stress !== ''}
            <strong><LessonText text={stress} {scope} inline /></strong>
          {/if}
        </LessonText>
      </p>
    </Fitted>
  </div>
{/if}

<style>
  div {
    display: grid;
    grid-template: minmax(0, 1fr) / minmax(0, 1fr);
  }
  /* The header's height is fixed, so its text runs on. */
  div :global(.typed-lines) {
    white-space: inherit;
  }
  .headline {
    grid-area: 2 / 1;
  }
  .sentence {
    grid-area: 3 / 1 / auto / -1;
    min-height: 1.25em;
    margin-inline-end: var(--sentence-gap, 0);
  }
  .sentence.isSlide {
    min-height: 1.8em;
  }
  .headline :global(.text) {
    align-self: center;
    font-size: var(--type-3xl);
    font-variant-numeric: tabular-nums;
    font-weight: 750;
    letter-spacing: -0.025em;
    line-height: 1.2;
  }
  .isSlide :global(.text) {
    /* A right-to-left line would overflow to the left, where it cannot be measured. */
    min-width: min-content;
    line-height: 1.15;
    white-space: nowrap;
  }
  .isSlide.isLong :global(.text) {
    font-size: var(--type-xl);
    white-space: normal;
  }
  .isNarrow {
    grid-column-end: 2;
  }
  p {
    align-self: center;
    color: var(--ink-soft);
    font-weight: 500;
    line-height: 1.15;
  }
  b {
    margin-inline-end: 0.15em;
    color: var(--accent);
    font-weight: 780;
  }
  b::after {
    content: '.';
  }
  b:lang(zh)::after {
    content: '。';
  }
  strong {
    color: var(--accent);
    font-weight: 650;
    animation: arrive var(--gentle) ease-out;
  }
  @keyframes arrive {
    from {
      opacity: 0;
    }
  }
  .ok {
    color: var(--ok);
  }
  .fail {
    color: var(--fail);
  }
  @container (orientation: portrait) and (max-width: 32rem) {
    .headline.isSlide {
      grid-column-end: -1;
    }
    .isSlide :global(.text) {
      font-size: var(--type-xl);
      white-space: normal;
    }
    .sentence.isSlide {
      min-height: 2.3em;
      margin-inline-end: 0;
    }
  }
</style>
