<script lang="ts">
  import { requestLabel } from '#shared/describe/requests/request-label.ts';
  import type { RunPredicate } from '#shared/teaching/grading/fact.ts';
  import { slideId, type SlideSpec, type SlideWords } from '#shared/teaching/slide-spec.ts';
  import { isOwnScene } from '#shared/teaching/slides/builder.ts';
  import { playedUntil } from '#shared/teaching/slides/checks.ts';
  import { slideKind } from '#shared/teaching/slides/kinds.ts';
  import Button from '../../../ui/Button.svelte';
  import { requestCondition } from '../conditions.ts';
  import { removeOutcome, removeSlide, slideWords, splitSlide } from '../edits.ts';
  import HeadlineHint from '../fields/HeadlineHint.svelte';
  import NumberInput from '../fields/NumberInput.svelte';
  import Row from '../fields/Row.svelte';
  import TextInput from '../fields/TextInput.svelte';
  import { getSession } from '../session.svelte.ts';
  import { unlessEmpty } from '../values.ts';
  import { t } from './messages.ts';
  import { t as editText } from '../text/edits/messages.ts';
  import Rule from './Rule.svelte';
  import SlideNotes from './SlideNotes.svelte';

  let { index }: { readonly index: number } = $props();

  const session = getSession();
  const { lesson } = $derived(session);
  const slide = $derived<SlideSpec>(lesson.slides?.[index] ?? { kind: 'result' });
  const id = $derived(slideId(slide));
  const words = $derived<SlideWords>(lesson.words.slides?.[id] ?? {});
  const edit = (): SlideWords => slideWords(lesson, id);

  const fields = $derived(slideKind(slide).fields?.(slide) ?? []);

  /** By node, the button that a card has unless the slide names another. */
  const cards = $derived.by(() => {
    const named = Object.keys(words.cards ?? {}).map((node) => [node, ''] as const);
    if (!isOwnScene(slide)) return Object.fromEntries(named);
    const [from, until] = [playedUntil(lesson.slides?.slice(0, index) ?? []), slide.until];
    const sent = lesson.script.steps.flatMap((step) =>
      'key' in step && step.at >= from && step.at < until
        ? [[step.node, requestLabel({ ...step, kind: step.do })] as const]
        : [],
    );
    return Object.fromEntries([...named, ...sent]);
  });

  function setCard(node: string, button: string, prompt: string | undefined): void {
    const others = Object.entries(words.cards ?? {}).filter(([name]) => name !== node);
    const isEmpty = button === '' && prompt === undefined;
    edit().cards = isEmpty ? Object.fromEntries(others) : { ...words.cards, [node]: { button, prompt } };
  }

  function addOutcome(target: { when?: RunPredicate | undefined }): void {
    target.when = requestCondition('every');
    edit().outcome = editText('default.outcome');
  }
</script>

{#if 'id' in slide}
  <TextInput
    label={t('caption')}
    rows={2}
    value={words.caption}
    onchange={(text) => (edit().caption = text)}
  />
  <HeadlineHint text={words.caption} />
{/if}
{#each fields as part (part.field)}
  {#if part.field === 'end'}
    <NumberInput
      label={t('until')}
      scale={1000}
      value={part.of.until}
      onchange={(until) => (part.of.until = until)}
    />
  {:else if part.field === 'excerpt'}
    <Row>
      {#each ['from', 'until'] as const as end (end)}
        <NumberInput
          label={t(`recapTimes.${end}`)}
          scale={1000}
          value={part.of[end]}
          onchange={(time) => (part.of[end] = time)}
          onclear={() => (part.of[end] = undefined)}
        />
      {/each}
    </Row>
  {:else if part.field === 'given'}
    <TextInput
      label={t('given')}
      value={words.given}
      onchange={(text) => (edit().given = unlessEmpty(text))}
    />
  {:else if part.field === 'split-result'}
    <Row><Button size="s" onclick={() => splitSlide(lesson, index)}>{t('splitResult')}</Button></Row>
  {:else if part.field === 'options'}
    {#each part.ids as option, i (i)}
      <TextInput
        label={t('option', { position: i + 1 })}
        value={words.options?.[option]}
        onchange={(text) => (edit().options = { ...words.options, [option]: text })}
      />
    {/each}
  {:else if part.field === 'outcome' && part.of.when !== undefined}
    <TextInput
      label={t('outcome')}
      value={words.outcome}
      onchange={(text) => (edit().outcome = unlessEmpty(text))}
    />
    <Rule lead={t('shownIf')} fact={part.of.when} onchange={(when) => (part.of.when = when)} />
  {/if}
{/each}
{#each Object.entries(cards) as [node, usual] (node)}
  {@const card = words.cards?.[node]}
  <Row>
    <TextInput
      label={t('button', { node })}
      width={9}
      placeholder={usual}
      value={card?.button}
      onchange={(text) => setCard(node, text, card?.prompt)}
    />
    <TextInput
      label={t('prompt', { node })}
      width={16}
      value={card?.prompt}
      onchange={(text) => setCard(node, card?.button ?? usual, unlessEmpty(text))}
    />
  </Row>
{/each}
{#each Object.entries(words.checks ?? {}) as [name, check] (name)}
  <Row>
    {#each ['label', 'yes', 'no'] as const as field (field)}
      <TextInput
        label={t(`check.${field}`)}
        width={9}
        value={check[field]}
        onchange={(text) => (check[field] = text)}
      />
    {/each}
  </Row>
{/each}
<SlideNotes {id} />
{#if 'id' in slide}
  <Row>
    {#each fields as part (part.field)}
      {#if part.field === 'end'}
        <Button size="s" onclick={() => splitSlide(lesson, index)}>{t('split')}</Button>
      {:else if part.field === 'outcome' && part.of.when !== undefined}
        <Button size="s" onclick={() => removeOutcome(lesson, id)}>{t('removeOutcome')}</Button>
      {:else if part.field === 'outcome'}
        <Button size="s" onclick={() => addOutcome(part.of)}>{t('addOutcome')}</Button>
      {/if}
    {/each}
    <Button size="s" onclick={() => session.draft.report(removeSlide(lesson, id))}>{t('removeSlide')}</Button>
  </Row>
{/if}
