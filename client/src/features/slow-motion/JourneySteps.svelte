<script lang="ts">
  import type { Journey } from '#shared/analysis/journey/model.ts';
  import type { NodeId } from '#shared/sim/operation.ts';
  import JourneyPicture from '#client/src/diagrams/journey/JourneyPicture.svelte';
  import { requestStatesAt } from '#client/src/diagrams/journey/request-states.ts';
  import RequestPills from '#client/src/diagrams/journey/RequestPills.svelte';
  import ValueMark from '#client/src/diagrams/journey/ValueMark.svelte';
  import { looksOf } from '#client/src/diagrams/journey/versions.ts';
  import Button from '#client/src/ui/Button.svelte';
  import SpokenText from '#client/src/ui/SpokenText.svelte';
  import { t } from './messages.ts';
  import { keyTextOf, stepTextsOf } from './step-text.ts';

  /** A journey that one person steps through, as on a phone. `reader`: their own node. */
  type Props = {
    readonly journey: Journey;
    readonly reader: NodeId | null;
    index?: number;
    readonly ondone: () => void;
  };
  let { journey, reader, index = $bindable(0), ondone }: Props = $props();

  /** More prices or stocks fit side by side only in small type. */
  const LARGE_AMOUNTS_MAX = 2;

  const texts = $derived(stepTextsOf(journey, reader));
  const text = $derived(texts[index]);
  const isLast = $derived(index === texts.length - 1);
  /** The key to the nodes' colours. */
  const values = $derived.by(() => {
    const looks = looksOf(journey);
    const held = Object.values(journey.steps[index]?.nodes ?? {}).flatMap(
      (node) => looks[node?.copy ?? -1] ?? [],
    );
    return [...new Map(held.map((look) => [look.text + look.note, look])).values()];
  });
</script>

<div class="steps">
  <div class="picture"><JourneyPicture {journey} {index} isCompact /></div>
  <div class="key text-xs">
    <p class={['h-stack', { isLarge: values.length <= LARGE_AMOUNTS_MAX && values[0]?.isAmount }]}>
      {#each values as look (look.text + look.note)}<ValueMark {look} />{/each}
    </p>
    <RequestPills requests={requestStatesAt(journey, index)} />
  </div>
  <p class="position text-s text-soft">
    {t('stepOf', { number: index + 1, of: texts.length })} · {keyTextOf(journey)}
  </p>
  <div class="text">
    {#if text !== undefined}
      <div>
        <h3>{text.text}</h3>
        <p>
          {#if text.term !== undefined}
            <b class={text.tone === 'fail' ? 'text-fail' : 'text-accent'}>
              {text.term}
            </b>
          {/if}
          {text.detail}
        </p>
      </div>
    {/if}
    {#each texts as { text: headline, term = '', detail }, i (i)}
      <div class="spacer" data-headline={headline} data-detail="{term}{term && '. '}{detail}"></div>
    {/each}
  </div>
  <SpokenText
    sentences={[t('stepOf', { number: index + 1, of: texts.length }), text?.text, text?.term, text?.detail]}
  />
  <div class="buttons">
    <Button disabled={index === 0} onclick={() => index--}>{t('back')}</Button>
    <Button tone="primary" onclick={() => (isLast ? ondone() : index++)}>
      {t(isLast ? 'done' : 'next')}
    </Button>
  </div>
</div>

<style>
  /* The picture takes the room that the text leaves, under a dialog's title and above its list of requests. */
  .steps {
    display: grid;
    grid-template: minmax(150px, 1fr) / minmax(0, 1fr);
    gap: var(--space-2);
    min-height: min(100dvh - 12.5rem, 36rem);
  }
  .picture {
    font-size: min(14px, 3.8vw);
  }
  .key {
    display: grid;
    grid-template: 2em minmax(1.8em, auto) / minmax(0, 1fr);
    gap: 0.2em;
  }
  .key p {
    justify-content: center;
  }
  .key .isLarge {
    flex-wrap: nowrap;
    justify-content: space-around;
    font-size: min(1.6em, 5vw);
  }
  .position {
    margin-bottom: calc(-1 * var(--space-2));
  }
  .text {
    display: grid;
    grid-template-columns: minmax(0, 1fr);
    overflow-wrap: anywhere;
  }
  .text > div {
    grid-area: 1 / 1;
  }
  /* Every step is as high as the longest, so the buttons stay under the finger. */
  .spacer {
    visibility: hidden;
  }
  .spacer::after {
    content: attr(data-detail);
  }
  .spacer::before {
    display: block;
    font-weight: 700;
    content: attr(data-headline);
  }
  h3,
  .spacer::before {
    font-size: var(--text-m);
    line-height: 1.25;
  }
  .text b::after {
    content: '.';
  }
  .text b:lang(zh)::after {
    content: '。';
  }
  .buttons {
    display: grid;
    grid-template-columns: 1fr 2fr;
    gap: var(--space-2);
  }
  @media (min-aspect-ratio: 5/4) {
    .steps {
      grid-template: auto auto 1fr auto / minmax(0, 1fr) minmax(0, 1fr);
      column-gap: var(--space-4);
      min-height: 0;
    }
    .picture {
      grid-row: span 4;
      height: clamp(160px, 62vh, 340px);
    }
  }
</style>
