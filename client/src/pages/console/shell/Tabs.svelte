<script lang="ts" generics="T extends string">
  /** The ARIA tabs pattern: a single tab stop, with arrow keys to move between tabs. */
  type Props = {
    readonly label: string;
    readonly tabs: readonly {
      readonly value: T;
      readonly label: string;
      readonly count?: number;
      readonly alarm?: boolean;
    }[];
    value: T;
    readonly onchange?: (value: T) => void;
    /** The id of the one panel below. */
    readonly panel: string;
  };
  let { label, tabs, value = $bindable(), onchange, panel }: Props = $props();
  const buttons: HTMLButtonElement[] = $state([]);

  function choose(chosen: T): void {
    value = chosen;
    onchange?.(chosen);
  }

  function onkeydown(event: KeyboardEvent, index: number): void {
    const turn = { ArrowRight: 1, ArrowLeft: -1 }[event.key];
    const target = event.key === 'Home' ? 0 : event.key === 'End' ? tabs.length - 1 : index + (turn ?? 0);
    if (target === index && turn === undefined) return;
    const next = (target + tabs.length) % tabs.length;
    const tab = tabs[next];
    if (tab === undefined) return;
    event.preventDefault();
    choose(tab.value);
    buttons[next]?.focus();
  }
</script>

<div role="tablist" aria-label={label}>
  {#each tabs as tab, index (tab.value)}
    <button
      bind:this={buttons[index]}
      type="button"
      role="tab"
      id="{panel}-{tab.value}"
      aria-controls={panel}
      aria-selected={tab.value === value}
      tabindex={tab.value === value ? 0 : -1}
      onclick={() => choose(tab.value)}
      onkeydown={(event) => onkeydown(event, index)}
    >
      {tab.label}
      {#if tab.count !== undefined && tab.count > 0}<span class="count tabular" class:alarm={tab.alarm}
          >{tab.count}</span
        >{/if}
    </button>
  {/each}
</div>

<style>
  div {
    display: flex;
    gap: 2px;
    overflow-x: auto;
    border-bottom: 1.5px solid var(--line);
  }
  button {
    display: inline-flex;
    flex: none;
    align-items: center;
    gap: var(--space-1);
    min-height: 2.75rem;
    padding: 0 var(--space-3);
    border: 0;
    border-bottom: 3px solid transparent;
    background: none;
    color: var(--ink-soft);
    font-size: var(--text-s);
    font-weight: 650;
    cursor: pointer;
  }
  button:focus-visible {
    outline-offset: -3px;
  }
  button[aria-selected='true'] {
    border-bottom-color: var(--accent);
    color: var(--ink);
  }
  .count {
    min-width: 1.3rem;
    padding: 0 5px;
    border-radius: var(--radius-pill);
    background: var(--sunken);
    color: var(--ink-soft);
    font-size: var(--text-xs);
    text-align: center;
  }
  .alarm {
    background: var(--fail-tint);
    color: var(--fail);
  }
</style>
