<script lang="ts">
  import { shownText } from '#shared/scene/contents.ts';
  import type { SceneValue } from '#shared/scene/model.ts';
  import { widthOf } from '#shared/text/width.ts';
  import { getOwnerColours } from './owner-colours.ts';
  import SceneIcon from './SceneIcon.svelte';
  import { inkOn } from '#client/src/ui/ink.ts';
  import LessonText from '#client/src/ui/LessonText.svelte';
  import { namedColour } from './value-colours.ts';

  const { value }: { readonly value: Omit<SceneValue, 'tag'> } = $props();

  /** An item of at most this many letters is never broken. */
  const SHORT_MAX = 8;

  const { text, items, thing, state = 'committed' } = $derived(value);
  const ownerColours = getOwnerColours();
  const colour = $derived(namedColour(text) ?? ownerColours?.().get(text));
  const isSwitch = $derived(text === 'on' || text === 'off');

  /** "Phone A" is A, "n2" is n2 and "Grace" is G. */
  function initial(name: string): string {
    const last = [...(name.split(' ').at(-1) ?? '')];
    return last.length <= 3 ? last.join('') : ([...name][0] ?? '');
  }
</script>

<span
  class={['chip', thing, state, { empty: value.isEmpty, list: items, on: text === 'on' }]}
  style:--named={colour}
  style:--on-fill={colour === undefined ? undefined : inkOn(colour)}
>
  {#if isSwitch}
    <span class="switch"></span>
  {:else if thing === 'money' || thing === 'stock' || thing === 'likes'}
    <SceneIcon name={thing} />
  {/if}{#each items ?? [text] as item, i (i)}
    {const sender = $derived(value.senders?.[i])}
    {const isBack = $derived(value.resurrected?.includes(item) === true)}
    {const shown = $derived(items === null ? shownText(value) : (value.itemLabels?.[i] ?? item))}
    <span class={['item', { back: isBack, short: widthOf(shown) <= SHORT_MAX }]}>
      {#if sender}
        <span class="sender"><LessonText text={initial(sender)} inline /></span>
      {/if}<span class="text">
        {#if isBack}<SceneIcon name="back" />{/if}<LessonText text={shown} inline />{state ===
          'uncommitted' && i === (items?.length ?? 1) - 1
          ? '?'
          : ''}
      </span>
    </span>
  {/each}
</span>

<style>
  .chip {
    --fill: var(--named, var(--sunken));
    --on-fill: var(--ink);
    --outline: var(--line-strong);
    position: relative;
    display: inline-flex;
    align-items: center;
    max-width: 9.2em;
    padding: 0.05em var(--chip-padding, 0.35em);
    border: 0.06em solid var(--outline);
    border-radius: 0.35em;
    background: var(--fill);
    color: var(--on-fill);
    font-weight: 700;
    line-height: 1.15;
    overflow-wrap: var(--long-words, anywhere);
  }
  .list {
    flex-direction: column;
    align-items: stretch;
  }
  .short {
    white-space: nowrap;
  }
  .empty {
    --fill: transparent;
    --on-fill: var(--ink-faint);
    --outline: var(--line);
    font-weight: 500;
  }
  .on {
    --fill: var(--ink);
    --on-fill: var(--on-ink);
  }
  .switch {
    flex: none;
    width: 1.4em;
    height: 0.8em;
    margin-right: 0.25em;
    border: 0.09em solid;
    border-radius: 0.4em;
    background: radial-gradient(circle at var(--knob, 25%), currentColor 0.22em, transparent 0.25em);
  }
  .on .switch {
    --knob: 75%;
  }
  .seat {
    border-bottom-width: 0.25em;
    border-radius: 0.6em 0.6em 0.15em 0.15em;
  }
  /* A basket with a handle and two wheels. */
  .cart {
    margin: 0.1em 0 0.45em 0.3em;
    padding-inline: 0.2em;
    border-width: 0 0.1em 0.1em;
    border-style: solid;
    border-color: var(--ink-soft);
    border-radius: 0 0 0.6em 0.6em;
  }
  .cart::before,
  .cart::after {
    position: absolute;
    content: '';
  }
  .cart::before {
    inset: -0.05em 100% auto -0.45em;
    border-top: 0.12em solid var(--ink-soft);
  }
  .cart::after {
    inset: calc(100% + 0.12em) 0 auto;
    height: 0.42em;
    background: radial-gradient(circle, var(--ink-soft) 0.18em, transparent 0.21em) 0 0 / 50% 100%;
  }
  .back {
    border-radius: 0.2em;
    background: var(--fail-tint);
    color: var(--fail);
    white-space: nowrap;
  }
  .chat.list {
    gap: 0.12em;
    padding: 0;
    border-color: transparent;
    background: none;
    font-weight: 600;
    text-align: left;
  }
  .chat .item {
    display: flex;
    gap: 0.2em;
    align-items: end;
  }
  .chat.list .text {
    padding: 0.05em 0.35em;
    border-radius: 0.6em 0.6em 0.6em 0;
    background: var(--surface);
    box-shadow: inset 0 0 0 0.06em var(--accent);
  }
  .sender {
    flex: none;
    min-width: 1.25em;
    padding: 0.05em 0.15em;
    border-radius: 0.65em;
    background: var(--accent);
    color: var(--on-ink);
    text-align: center;
  }
  .chip.uncommitted,
  .chip.rolled-back {
    border: 0.09em dashed;
    background: var(--surface);
    color: var(--ink);
  }
  .rolled-back .text {
    text-decoration: line-through 0.12em;
  }
  @supports (color: color-mix(in srgb, red, red)) {
    .chip.uncommitted,
    .chip.rolled-back {
      color: color-mix(in srgb, var(--named, var(--ink)) 65%, var(--ink));
    }
  }
</style>
