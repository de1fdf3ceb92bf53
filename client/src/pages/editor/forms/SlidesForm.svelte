<script lang="ts">
  import { slideId } from '#shared/teaching/slide-spec.ts';
  import Button from '../../../ui/Button.svelte';
  import { slideWords, unnumberedSlides, useAutomaticSlides, useOwnSlides } from '../edits.ts';
  import HeadlineHint from '../fields/HeadlineHint.svelte';
  import NumberInput from '../fields/NumberInput.svelte';
  import Place from '../fields/Place.svelte';
  import Row from '../fields/Row.svelte';
  import Section from '../fields/Section.svelte';
  import TextInput from '../fields/TextInput.svelte';
  import { longSlides } from '../long-slides.ts';
  import { getSession } from '../session.svelte.ts';
  import { unlessEmpty } from '../values.ts';
  import { t } from './messages.ts';
  import SlideForm from './SlideForm.svelte';
  import SlideNotes from './SlideNotes.svelte';
  import SummaryPicture from './SummaryPicture.svelte';
  import UnnumberedSlide from './UnnumberedSlide.svelte';

  const session = getSession();
  const { lesson, played } = $derived(session);
  const automatic = $derived(
    played?.slides.flatMap(({ kind, words }) => words.caption ?? t.lookUp(`slideKinds.${kind}`) ?? []) ?? [],
  );
  const tooLong = $derived(longSlides(lesson));
</script>

<Section title={t('slides')} text={lesson.slides === undefined ? t('automatic') : t('staged')}>
  <Place at="slides">
    <Place at="words.slides.lobby"><SlideNotes id="lobby" /></Place>
    {#if lesson.slides === undefined}
      <NumberInput
        label={t('asksAt')}
        hint={t('asksAtHint')}
        scale={1000}
        value={lesson.asks}
        onchange={(at) => (lesson.asks = at)}
        onclear={() => (lesson.asks = undefined)}
      />
      <ol class="text-s break-anywhere">
        {#each automatic as caption, i (i)}<li>{caption}</li>{/each}
      </ol>
      <Row>
        <Button size="s" disabled={session.isPlaying || played === null} onclick={() => useOwnSlides(lesson)}
          >{t('ownSlides')}</Button
        >
      </Row>
    {:else}
      {#each lesson.slides as slide, index (index)}
        <SlideForm {index} id={'id' in slide ? slide.id : slide.kind} />
      {/each}
    {/if}
    {#each unnumberedSlides(lesson) as spec (slideId(spec))}
      {#if spec.kind !== 'lobby'}<UnnumberedSlide {spec} />{/if}
    {/each}
    {#if lesson.slides !== undefined}
      <Row
        ><Button size="s" onclick={() => session.draft.report(useAutomaticSlides(lesson))}
          >{t('automaticSlides')}</Button
        ></Row
      >
    {/if}
    <TextInput
      label={t('resultReason')}
      value={lesson.words.slides?.['result']?.reason}
      onchange={(text) => (slideWords(lesson, 'result').reason = unlessEmpty(text))}
    />
    <TextInput
      label={t('takeaway')}
      value={lesson.words.slides?.['summary']?.takeaway}
      onchange={(text) => (slideWords(lesson, 'summary').takeaway = unlessEmpty(text))}
    />
    <HeadlineHint text={lesson.words.slides?.['summary']?.takeaway} />
    <SummaryPicture />
    {#if tooLong.length > 0}
      <div class="warning tint-info text-s text-info">
        <p class="text-strong">{t('tooLong')}</p>
        <ul>
          {#each tooLong as { name, words, max } (name)}<li>
              {t('wordCount', { slide: name, words, max })}
            </li>{/each}
        </ul>
      </div>
    {/if}
  </Place>
</Section>

<style>
  ol {
    padding-left: 1.75em;
    list-style: decimal;
  }
  .warning {
    padding: var(--space-2) var(--space-3);
    border-radius: var(--radius-s);
  }
</style>
