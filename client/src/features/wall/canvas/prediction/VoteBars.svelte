<script lang="ts">
  import Check from '@lucide/svelte/icons/check';
  import { t } from '../messages.ts';

  /** A prediction's choices, numbered as on the phones. Each fills with its share of the votes. */
  type Props = {
    readonly choices: readonly string[];
    /** Null while the votes are secret. */
    readonly counts: readonly number[] | null;
    /** The indexes of the choices that came true. */
    readonly right?: readonly number[];
  };
  const { choices, counts, right = [] }: Props = $props();

  const most = $derived(Math.max(1, ...(counts ?? [])));
</script>

<ol class:decided={right.length > 0}>
  {#each choices as choice, index (index)}
    {@const count = counts?.[index] ?? 0}
    {@const isRight = right.includes(index)}
    <li class:right={isRight}>
      <i style:width="{(100 * count) / most}%"></i>
      <b class="number" aria-hidden={isRight}
        >{#if isRight}<Check size="1.1em" strokeWidth={4} />{:else}{index + 1}{/if}</b
      >
      <span
        >{#if isRight}<span class="unseen">{t('rightAnswer')}</span>{/if}
        {choice}</span
      >
      {#if counts !== null}
        <strong aria-hidden="true">{count}</strong><span class="unseen">{t('votes', { count })}</span>
      {/if}
    </li>
  {/each}
</ol>

<style>
  ol {
    display: grid;
    grid-auto-rows: 1fr;
    gap: 0.3em;
  }
  li {
    position: relative;
    display: flex;
    gap: 0.45em;
    align-items: center;
    padding: 0.2em 0.5em;
    overflow: hidden;
    border: 0.08em solid var(--line-strong);
    border-radius: 0.45em;
    background: var(--surface);
    font-weight: 700;
    line-height: 1.1;
    isolation: isolate;
  }
  i {
    position: absolute;
    inset-block: 0;
    inset-inline-start: 0;
    z-index: -1;
    background: color-mix(in srgb, var(--accent) 34%, var(--surface));
    transition:
      width calc(4 * var(--gentle)) ease-out,
      background var(--gentle);
  }
  .number {
    display: grid;
    flex: none;
    place-items: center;
    width: 1.45em;
    height: 1.45em;
    border-radius: 50%;
    background: var(--choice);
    color: var(--on-choice);
  }
  strong {
    flex: none;
    margin-inline-start: auto;
    font-size: 1.4em;
    font-weight: 850;
  }
  .decided li:not(.right) {
    border-color: var(--line);
    color: var(--ink-faint);
    font-weight: 550;
  }
  .decided li:not(.right) i {
    background: var(--line);
  }
  .decided li:not(.right) .number {
    background: var(--ink-faint);
  }
  .right {
    border-color: var(--ok);
    background: var(--ok-tint);
    box-shadow: 0 0 0 0.12em var(--ok);
    animation: light calc(3 * var(--gentle));
  }
  .right i {
    background: color-mix(in srgb, #22c55e 55%, var(--surface));
  }
  .right .number {
    background: var(--ok);
    color: var(--surface);
  }
  @keyframes light {
    30% {
      box-shadow: 0 0 0.5em 0.3em var(--ok);
    }
  }
</style>
