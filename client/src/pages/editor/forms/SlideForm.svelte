<script lang="ts">
  import { slideKind } from '#shared/teaching/slides/kinds.ts';
  import Picture from '../../../features/slides/Picture.svelte';
  import Item from '../fields/Item.svelte';
  import { optionText } from '../forks.ts';
  import { getSession } from '../session.svelte.ts';
  import { t } from './messages.ts';
  import { t as placeText } from '../text/places/messages.ts';
  import SlideFields from './SlideFields.svelte';

  /** A slide's caption, which opens into its picture and its form. `id`: the key of its texts. */
  let { index, id }: { readonly index: number; readonly id: string } = $props();

  const session = getSession();
  const played = $derived(session.played?.slides.find((slide) => (slide.id ?? slide.kind) === id));
  const spec = $derived(session.lesson.slides?.[index]);
  const fields = $derived((spec && slideKind(spec).fields?.(spec)) ?? []);
  const option = $derived(optionText(session.lesson, index));
  let open = $state(false);
</script>

<Item at="slides[{index}]" label={placeText('slide', { number: index + 1 })}>
  <details bind:open>
    <summary class="text-s break-anywhere">
      <b>{index + 1}</b>
      {#if spec?.kind === 'fork'}<i>{t('fork')}:</i>{:else if option !== undefined}<i
          >{t('inBranch', { option })}:</i
        >{/if}
      {t.lookUp(`slideKinds.${id}`) ?? session.lesson.words.slides?.[id]?.caption}
      {#if played?.isUntrue === true}<span class="text-fail text-strong">{t('untrue')}</span>{/if}
    </summary>
    {#if open}
      <div class="fields v-stack contained gap-3">
        {#if fields.some(({ field }) => field === 'picture')}
          <div class="picture">
            {#if played?.scene != null}<Picture scene={played.scene} />{/if}
          </div>
        {/if}
        <SlideFields {index} />
      </div>
    {/if}
  </details>
</Item>

<style>
  span {
    padding: 1px var(--space-2);
    border-radius: var(--radius-pill);
    background: var(--fail-tint);
    white-space: nowrap;
  }
  .fields {
    margin-top: var(--space-3);
  }
  .picture {
    height: 13rem;
  }
</style>
