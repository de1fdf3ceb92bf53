<script lang="ts">
  import type { Snippet } from 'svelte';
  import type { Item } from '#shared/practice/skill.ts';
  import Icon from '#client/src/ui/Icon.svelte';
  import { check } from '#client/src/ui/icons.ts';
  import { includesItem, markOf, type Choices } from './choices.ts';
  import { t } from './messages.ts';

  /** One item: a checkbox or radio button before the answer, and afterwards a button that shows its reason. */
  type Props = {
    readonly choices: Choices;
    /** Null for "none of them". */
    readonly item: Item | null;
    /** A tile has its box under its content, and a row has it in front. */
    readonly layout: 'tile' | 'row';
    readonly isHighlighted?: boolean;
    readonly children: Snippet;
  };
  const { choices, item, layout, isHighlighted = false, children }: Props = $props();

  const isChosen = $derived(includesItem(choices.chosen, item));
  const mark = $derived(markOf(choices, item));
  const isExplained = $derived(item !== null && choices.explained === item);
  const classes = $derived(['choice', layout, choices.form, mark, { isChosen, isHighlighted, isExplained }]);
</script>

{#snippet content()}
  <span class="box centered">
    {#if isChosen && choices.form === 'set'}<Icon path={check} size={15} />{/if}
  </span>
  {@render children()}
  {@render choices.annotation?.(item)}
  {#if mark !== null}
    {#if isChosen}<span class="unseen">{t('chosen')}</span>{/if}
    <span class="mark">{t(`mark.${mark}`)}</span>
  {/if}
{/snippet}

{#if choices.key === null && choices.ontap !== undefined}
  <label class={classes}>
    <input
      type={choices.form === 'one' ? 'radio' : 'checkbox'}
      name="answer"
      value={item ?? ''}
      checked={isChosen}
      onchange={() => choices.ontap?.(item)}
    />
    {@render content()}
  </label>
{:else if choices.ontap !== undefined && item !== null}
  <button class={classes} type="button" aria-current={isExplained} onclick={() => choices.ontap?.(item)}>
    {@render content()}
  </button>
{:else}
  <div class={classes}>{@render content()}</div>
{/if}

<style>
  .choice {
    --tone: var(--accent);
    position: relative;
    min-width: 0;
    min-height: 2.75rem;
    border: 2px solid var(--line);
    border-radius: var(--radius-m);
    background: var(--surface);
    line-height: 1.15;
    text-align: start;
    touch-action: manipulation;
    user-select: none;
  }
  .tile {
    display: flex;
    flex-direction: column-reverse;
    gap: 0.4rem;
    align-items: center;
    justify-content: center;
    padding: 0.45rem 0 0.6rem;
  }
  .row {
    display: grid;
    grid-template-columns: var(--choice-box) var(--row-columns, minmax(0, 1fr));
    gap: var(--row-gap, var(--space-2));
    align-items: center;
    padding: 0 var(--space-2);
  }
  /* It need not be large enough to tap. */
  div.row {
    min-height: 2.4rem;
  }
  /* It covers the whole choice, so that touch exploration finds it anywhere. */
  input {
    position: absolute;
    inset: 0;
    z-index: 1;
    width: 100%;
    height: 100%;
    margin: 0;
    border-radius: inherit;
    appearance: none;
    cursor: pointer;
  }
  .box {
    width: var(--choice-box);
    height: var(--choice-box);
    border: 1.5px solid var(--line-strong);
    border-radius: 0.3rem;
    background: var(--surface);
    color: var(--on-ink);
  }
  .box :global(svg) {
    stroke-width: 3.5;
  }
  .one .box {
    border-radius: 50%;
  }
  .right {
    --tone: var(--ok);
  }
  .wrong {
    --tone: var(--fail);
  }
  .missed,
  .answer {
    --tone: var(--ok);
    border-style: dashed;
  }
  .isChosen,
  .isExplained,
  .missed,
  .answer {
    border-color: var(--tone);
  }
  .isChosen .box {
    border-color: var(--tone);
    background: var(--tone);
  }
  .one.isChosen .box {
    box-shadow: inset 0 0 0 3px var(--surface);
  }
  .isHighlighted,
  .isExplained {
    background: var(--accent-tint);
  }
  .mark {
    position: absolute;
    z-index: 1;
    padding: 0 0.25em;
    border-radius: var(--radius-s);
    background: var(--tone);
    color: var(--on-ink);
    font-size: min(0.75rem, 3.3vw);
    font-weight: 700;
    letter-spacing: -0.02em;
    line-height: 1.25;
    white-space: nowrap;
  }
  .tile .mark {
    bottom: -0.7em;
  }
  .row .mark {
    top: -0.6em;
    right: 0.3rem;
  }
  @media (forced-colors: active) {
    .one.isChosen .box {
      border-width: 0.4rem;
    }
  }
</style>
