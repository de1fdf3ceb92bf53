<script lang="ts">
  import { nextRowOf } from '#shared/plans/class-rows.ts';
  import { pageIn } from '#shared/plans/pdf-pages.ts';
  import { slideAt, slideRangeOf } from '#shared/plans/slide-steps.ts';
  import { itemKindText } from '#shared/plans/titles.ts';
  import { openingPageOf, pdfOf } from '#shared/plans/slides.ts';
  import { t as pageText } from '#client/src/features/pdf/shown/messages.ts';
  import SpeakerNotes from '#client/src/features/pdf/SpeakerNotes.svelte';
  import { hasPdf } from '#client/src/features/pdf/stored-pdfs.ts';
  import type { ConsoleProps } from '../../frame/activity.ts';
  import SideSection from '../../frame/SideSection.svelte';
  import { shortTitleOf } from '../../state/plan/row-text.ts';
  import { t } from './messages.ts';

  /** Where the teacher is in their PDF, their notes, and what the next press shows. */
  const { clusterConsole }: ConsoleProps = $props();

  const { slides, plan } = $derived(clusterConsole.classroom);
  const { open, supplier } = $derived(slides);
  const nextPage = $derived.by(() => {
    if (open !== null && slides.hasNextPage) return { pdf: open.pdf, page: open.page + 1 };
    const pdf = pdfOf(plan.next);
    return pdf && { pdf, page: openingPageOf(pdf, nextRowOf(plan.standing.rows) ?? undefined) };
  });
  const image = $derived(nextPage && supplier.imageOf(pageIn(nextPage.pdf, nextPage.page)));
</script>

{#if open !== null}
  {const { pdf, page } = $derived(open)}
  {const slide = $derived(slideAt(pdf, page))}
  <SideSection title={t('pdf.place', { page: slide.number, ...slideRangeOf(pdf) })}>
    {#if supplier.cannotDraw(pageIn(pdf, page))}
      <p class="callout tint-fail text-s" role="alert">{t('pdf.cannotDraw')}</p>
    {/if}
    {#if hasPdf(pdf.hash)}<SpeakerNotes page={pageIn(pdf, page)} />{/if}
    <p class="text-s text-soft">
      {t('pdf.next')}
      {#if slides.hasNextPage && page < slide.last}
        · {t('pdf.step', { step: page - slide.first + 2, count: slide.last - slide.first + 1 })}
      {/if}
    </p>
    <div class="preview centered" data-next-page>
      {#if nextPage !== null}
        {const label = $derived(pageText('slide', slideAt(nextPage.pdf, nextPage.page)))}
        {#if image === null}<p class="text-soft">{label}</p>{:else}<img src={image} alt={label} />{/if}
      {:else if plan.next === null}
        <p class="text-soft">{t('pdf.end')}</p>
      {:else}
        {const [kind, title] = $derived([itemKindText(plan.next), shortTitleOf(plan.next)])}
        <p class="v-stack contained gap-1">
          {#if kind !== title}<span class="text-s text-soft">{kind}</span>{/if}
          <bdi class="text-l text-strong">{title}</bdi>
        </p>
      {/if}
    </div>
  </SideSection>
{/if}

<style>
  .preview {
    position: relative;
    aspect-ratio: 16 / 9;
    overflow: hidden;
    border: 1px solid var(--line);
    border-radius: var(--radius-m);
    background: var(--sunken);
    text-align: center;
  }
  .preview p {
    padding: var(--space-4);
  }
  img {
    position: absolute;
    inset: 0;
    width: 100%;
    height: 100%;
    object-fit: contain;
  }
</style>
