<script lang="ts">
  import { t } from './messages.ts';
  import type { SavedSlide } from './saved-slides.ts';

  /** One of the teacher's slides in a file, with its text for small screens and screen readers. */
  const { slide }: { readonly slide: SavedSlide } = $props();

  const { number, picture } = $derived(slide);
</script>

{#if picture === null}
  <p>{t('slide.notDrawn', { number })}</p>
{:else}
  {const { image, width, height, text } = $derived(picture)}
  <figure>
    <img loading="lazy" src={image} {width} {height} alt={t('slide', { number })} />
    {#if text !== ''}
      <details>
        <summary>{t('slide.text', { number })}</summary>
        <p class="typed-lines" dir="auto">{text}</p>
      </details>
    {/if}
  </figure>
{/if}

<style>
  figure {
    margin: 0;
    break-inside: avoid;
  }
  img {
    display: block;
    width: 100%;
    height: auto;
    border: 1px solid var(--line-strong);
  }
  summary {
    color: var(--ink-soft);
    font-size: var(--type-s);
    line-height: 2.75rem;
  }
  p {
    overflow-wrap: anywhere;
  }
  /* A slide's small print needs more room than the story's column. */
  @media screen and (min-width: 56rem) {
    img {
      width: 52rem;
      max-width: none;
      margin-inline: calc(50% - 26rem);
    }
  }
</style>
