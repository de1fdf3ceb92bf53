<script lang="ts">
  import type { Journey } from '#shared/analysis/journey/model.ts';
  import type { NodeId } from '#shared/sim/operation.ts';
  import JourneyPicture from '../../diagrams/journey/JourneyPicture.svelte';
  import { requestStatesAt } from '../../diagrams/journey/request-states.ts';
  import RequestPills from '../../diagrams/journey/RequestPills.svelte';
  import ValueMark from '../../diagrams/journey/ValueMark.svelte';
  import { looksOf } from '../../diagrams/journey/versions.ts';
  import Button from '../../ui/Button.svelte';
  import SpokenText from '../../ui/SpokenText.svelte';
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
    <p class="h-stack">
      {#each values as look (look.text + look.note)}<ValueMark {look} />{/each}
    </p>
    <RequestPills requests={requestStatesAt(journey, index)} />
  </div>
  <div class="text">
    {#if text !== undefined}
      <p class="text-s text-soft">
        {t('stepOf', { number: index + 1, of: texts.length })} · {keyTextOf(journey)}
      </p>
      <h3>{text.text}</h3>
      <p>
        {#if text.term !== undefined}<b class={text.tone === 'fail' ? 'text-fail' : 'text-accent'}
            >{text.term}</b
          >{/if}
        {text.detail}
      </p>
    {/if}
  </div>
  <SpokenText
    sentences={[t('stepOf', { number: index + 1, of: texts.length }), text?.text, text?.term, text?.detail]}
  />
  <div class="buttons">
    <Button disabled={index === 0} onclick={() => index--}>{t('back')}</Button>
    <Button tone="primary" onclick={() => (isLast ? ondone() : index++)}>{t(isLast ? 'done' : 'next')}</Button
    >
  </div>
</div>

<style>
  .steps {
    display: grid;
    grid-template-columns: minmax(0, 1fr);
    gap: var(--space-2);
  }
  .picture {
    height: clamp(140px, 100vh - 390px, 300px);
    font-size: 14px;
  }
  .key {
    display: grid;
    grid-template: 1.4em minmax(1.8em, auto) / minmax(0, 1fr);
    gap: 0.2em;
  }
  .key p {
    justify-content: center;
  }
  /* The buttons stay under the finger from step to step. */
  .text {
    min-height: 9.5em;
  }
  h3 {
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
    position: sticky;
    background: var(--surface);
    bottom: 0;
    display: grid;
    grid-template-columns: 1fr 2fr;
    gap: var(--space-2);
  }
  @media (min-aspect-ratio: 5/4) {
    .steps {
      grid-template-columns: minmax(0, 1fr) minmax(0, 1fr);
      column-gap: var(--space-4);
    }
    .picture {
      grid-row: span 3;
      height: clamp(160px, 62vh, 340px);
    }
  }
</style>
