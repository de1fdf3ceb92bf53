<script lang="ts">
  import OutcomeMark from '../../ui/OutcomeMark.svelte';
  import { t } from './messages.ts';

  /** How the class voted, choice by choice. */
  type Props = {
    readonly choices: readonly string[];
    /** False for the ranges of a number question, which phones never showed as choices. */
    readonly isNumbered: boolean;
    /** By round, then by choice. */
    readonly counts: readonly (readonly number[])[];
    /** By choice: in how many clusters it came true. Empty before grading. */
    readonly right: readonly number[];
  };
  const { choices, isNumbered, counts, right }: Props = $props();

  const most = $derived(Math.max(1, ...counts.flat()));
  const isSplit = $derived(right.filter((clusters) => clusters > 0).length > 1);
</script>

<ol>
  {#each choices as text, index (index)}
    {@const clusters = right[index] ?? 0}
    <li class={{ right: clusters > 0 }}>
      {#if isNumbered}<b class="number">{index + 1}</b>{/if}
      <div class="choice">
        <p dir="auto">
          {text}
          {#if isSplit && clusters > 0}<em>{t('inClusters', { count: clusters })}</em>{/if}
        </p>
        {#each counts as round, number (number)}
          <i
            class={{ earlier: number < counts.length - 1 }}
            style:width="{(100 * (round[index] ?? 0)) / most}%"
          ></i>
        {/each}
      </div>
      <strong class={['tabular', { both: counts.length > 1 }]}>
        {#if clusters > 0}
          <OutcomeMark outcome="ok" size="1.2em" /><span class="unseen">{t('rightAnswer')}</span>
        {/if}
        {counts.map((round) => round[index] ?? 0).join(' → ')}
      </strong>
    </li>
  {/each}
</ol>

<style>
  ol {
    display: grid;
    gap: 0.3em;
  }
  li {
    position: relative;
    display: flex;
    align-items: center;
    gap: 0.5em;
    padding: 0.25em 0.6em;
    border: 0.12em solid transparent;
    border-radius: 0.55em;
    background: var(--surface);
    color: var(--ink-soft);
    line-height: 1.15;
  }
  li.right {
    border-color: var(--ok);
    background: var(--ok-tint);
    color: var(--ink);
    font-weight: 680;
  }
  .number {
    display: grid;
    flex: none;
    place-items: center;
    width: 1.5em;
    height: 1.5em;
    border-radius: 50%;
    background: var(--choice);
    color: var(--on-choice);
    font-weight: 750;
  }
  .choice {
    display: grid;
    flex: 1;
    gap: 0.1em;
  }
  i {
    min-width: 0.25em;
    height: 0.3em;
    border-radius: var(--radius-pill);
    background: var(--choice);
  }
  .right i {
    background: var(--ok);
  }
  .earlier {
    opacity: 0.4;
  }
  em {
    color: var(--ok);
    font-style: normal;
  }
  strong {
    display: flex;
    flex: none;
    align-items: center;
    justify-content: end;
    gap: 0.3em;
    min-width: 3em;
    font-weight: 650;
  }
  .both {
    min-width: 5.6em;
  }
</style>
