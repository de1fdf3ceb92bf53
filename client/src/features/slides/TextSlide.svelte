<script lang="ts">
  import LessonText from '#client/src/ui/LessonText.svelte';
  import Fitted from '../frame/Fitted.svelte';
  import { captionHeadline } from './caption-headline.ts';

  /** A slide with text alone: its body under the frame's headline, or without one its caption as a title. */
  const { caption, body }: { readonly caption: string; readonly body: string | null } = $props();

  const { text, detail = '' } = $derived(captionHeadline(caption));
</script>

<Fitted>
  {#if body === null}
    <!-- The frame's header reads it aloud. -->
    <div class="title" aria-hidden="true" data-caption>
      <p class="headline"><LessonText {text} /></p>
      {#if detail !== ''}
        <p class="text-soft"><LessonText text={detail} /></p>
      {/if}
    </div>
  {:else}
    <p class="body" data-caption><LessonText text={body} /></p>
  {/if}
</Fitted>

<style>
  .title {
    display: grid;
    align-content: center;
    gap: 0.8em;
    /* The empty header above it would make it look low. */
    padding: 0 2em 5em;
    text-align: center;
  }
  p {
    font-size: var(--type-xl);
    line-height: 1.35;
  }
  .title p {
    text-wrap: balance;
  }
  .headline {
    font-size: 3em;
    font-weight: 750;
    letter-spacing: -0.025em;
    line-height: 1.15;
  }
  .body {
    padding-top: 0.4em;
  }
</style>
