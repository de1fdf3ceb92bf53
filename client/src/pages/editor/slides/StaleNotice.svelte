<script lang="ts">
  import { untrack } from 'svelte';
  import Button from '../../../ui/Button.svelte';
  import { removeOutcome, slideWords } from '../edits.ts';
  import Row from '../fields/Row.svelte';
  import { getSession } from '../session.svelte.ts';
  import AutomaticWords from './AutomaticWords.svelte';
  import { t } from './messages.ts';
  import { wordsOf, type DraftSlide } from './outline.ts';
  import UntrueOutcome from './UntrueOutcome.svelte';
  import type { WordField } from './word-field.ts';

  /** Says what has changed since a slide's words were checked. It stays while they are rewritten. */
  let { slide, fields }: { readonly slide: DraftSlide; readonly fields: readonly WordField[] } = $props();

  const SHOWN_MAX = 4;

  const session = getSession();
  const changes = $derived(session.changes.get(slide.id) ?? []);
  const shown = $derived(changes.length > SHOWN_MAX + 1 ? changes.slice(0, SHOWN_MAX) : changes);
  const isUntrue = $derived(session.isUntrue(slide));
  const canConfirm = $derived(!isUntrue || slide.played?.automatic.rule != null);
  const replaceable = $derived(
    fields.filter(({ value, automatic }) => value !== undefined && automatic != null && automatic !== value),
  );
  const outcome = $derived(wordsOf(session.lesson, slide).outcome);
  const outcomeAtFirst = untrack(() => outcome);
  let isAskingAboutOutcome = $state(false);
  let isChoosingWords = $state(false);
  let wasConfirmed = $state(false);
  let confirmation = $state<HTMLElement>();

  function askOrConfirm(): void {
    if (isUntrue && outcome !== undefined && outcome === outcomeAtFirst) isAskingAboutOutcome = true;
    else confirm();
  }

  function confirmWith(chosen: string): void {
    slideWords(session.lesson, slide.id).outcome = chosen;
    confirm();
  }

  function confirm(): void {
    session.confirm(slide);
    wasConfirmed = true;
  }

  // The button that had the focus is gone.
  $effect(() => confirmation?.focus({ preventScroll: true }));
</script>

{#snippet list(sentences: readonly string[])}
  <ul>
    {#each sentences as sentence (sentence)}<li class="break-anywhere">{sentence}</li>{/each}
  </ul>
{/snippet}

{#if session.marked.includes(slide)}
  <section class="callout tint-info text-s v-stack contained" aria-label={t('toReread')}>
    <div>
      {#if changes.length > 0}<p class="text-strong text-info">{t('stale.title')}</p>{/if}
      {@render list(shown)}
      {#if changes.length > shown.length}
        <details>
          <summary>{t('stale.more', { count: changes.length - shown.length })}</summary>
          {@render list(changes.slice(shown.length))}
        </details>
      {/if}
      {#if isUntrue}
        <p><b class="text-fail">{t('stale.untrue')}</b> {t(canConfirm ? 'stale.rewrite' : 'stale.remove')}</p>
      {/if}
    </div>
    <Row>
      {#if canConfirm}<Button size="s" tone="primary" onclick={askOrConfirm}>{t('stale.confirm')}</Button
        >{/if}
      {#if replaceable.length > 0}
        <Button size="s" onclick={() => (isChoosingWords = true)}>{t('stale.automatic')}</Button>
      {/if}
      {#if isUntrue}
        <Button size="s" onclick={() => removeOutcome(session.lesson, slide.id)}>{t('removeOutcome')}</Button>
      {/if}
    </Row>
  </section>
{:else if wasConfirmed}
  <!-- The button is not where the other one was, so that a double click cannot confirm the next slide unread. -->
  <div class="callout tint-ok text-s h-stack h-wrap" tabindex="-1" bind:this={confirmation}>
    <p>{t('stale.checked')} {session.marked.length === 0 ? t('stale.allChecked') : ''}</p>
    {#if session.marked.length > 0}
      <Button size="s" onclick={() => session.openNextMarked()}>{t('stale.next')}</Button>
    {/if}
  </div>
{/if}

<AutomaticWords {slide} fields={replaceable} bind:open={isChoosingWords} />
<UntrueOutcome
  written={outcome ?? ''}
  observed={slide.played?.automatic.outcome ?? ''}
  bind:open={isAskingAboutOutcome}
  onconfirm={confirmWith}
/>

<style>
  ul {
    padding-inline-start: 1.1em;
    list-style: disc;
  }
  .h-wrap {
    justify-content: space-between;
    outline: none;
  }
</style>
