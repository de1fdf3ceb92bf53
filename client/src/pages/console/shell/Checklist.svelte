<script lang="ts">
  import Check from '@lucide/svelte/icons/check';
  import X from '@lucide/svelte/icons/x';
  import { consoleWords } from '../words.ts';
  import { STEPS, type Checklist } from '../state/checklist-state.svelte.ts';

  /** The checklist for a first lesson, on one line with the current step expanded. */
  let { checklist }: { readonly checklist: Checklist } = $props();

  const words = consoleWords.checklist;
  const next = $derived(checklist.next);
</script>

{#if !checklist.hidden}
  <section class="checklist" aria-labelledby="checklist-title">
    <h2 id="checklist-title">{words.title}</h2>
    <ol>
      {#each STEPS as step, index (step)}
        {@const isDone = checklist.isDone(step)}
        <li class:done={isDone} class:next={step === next} aria-current={step === next ? 'step' : undefined}>
          <span class="number" aria-hidden="true"
            >{#if isDone}<Check size={13} />{:else}{index + 1}{/if}</span
          >
          {words.steps[step][0]}{#if isDone}<span class="unseen"> ({words.done})</span>{/if}
        </li>
      {/each}
    </ol>
    <p>{next === null ? words.allDone : words.steps[next][1]}</p>
    <button type="button" aria-label="{words.hide}: {words.title}" onclick={() => (checklist.hidden = true)}>
      <X size={18} aria-hidden="true" />
    </button>
  </section>
{/if}

<style>
  .checklist {
    display: flex;
    flex-wrap: wrap;
    align-items: center;
    gap: var(--space-1) var(--space-4);
    padding: 0 var(--space-1) 0 var(--space-3);
    border: 1px dashed var(--line-strong);
    border-radius: var(--radius-m);
    font-size: var(--text-s);
  }
  h2 {
    font-size: var(--text-s);
  }
  ol {
    display: flex;
    flex-wrap: wrap;
    gap: var(--space-1) var(--space-3);
  }
  li {
    display: inline-flex;
    align-items: center;
    gap: 5px;
    color: var(--ink-soft);
  }
  .number {
    display: grid;
    place-items: center;
    width: 1.35rem;
    height: 1.35rem;
    border: 1.5px solid currentColor;
    border-radius: 50%;
    font-size: 0.75rem;
    font-weight: 700;
  }
  .next {
    color: var(--accent);
    font-weight: 700;
  }
  .done {
    color: var(--ok);
  }
  .done .number {
    background: var(--ok-tint);
  }
  p {
    flex: 1 1 12rem;
    min-width: 0;
    font-size: var(--text-xs);
  }
  button {
    display: grid;
    place-items: center;
    width: 2.25rem;
    height: 2.25rem;
    border: 0;
    border-radius: var(--radius-s);
    background: none;
    cursor: pointer;
  }
  button:hover {
    background: var(--sunken);
  }
  /* A phone shows only the current step. */
  @media (max-width: 64rem) {
    .checklist {
      display: grid;
      grid-template-columns: 1fr auto;
      gap: 0;
      padding-block: var(--space-1);
    }
    button {
      grid-row: 1 / 3;
      grid-column: 2;
    }
    h2,
    li:not(.next) {
      display: none;
    }
    li {
      white-space: nowrap;
    }
  }
</style>
