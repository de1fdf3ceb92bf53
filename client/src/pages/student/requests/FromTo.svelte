<script lang="ts">
  import { t } from '../messages.ts';
  /** From one account to another. Choosing the same one for both makes them change places. */
  type Props = { readonly keys: readonly string[]; from: string; to: string };
  let { keys, from = $bindable(), to = $bindable() }: Props = $props();

  function setFrom(key: string): void {
    if (key === to) to = from;
    from = key;
  }

  function setTo(key: string): void {
    if (key === from) from = to;
    to = key;
  }
</script>

{#snippet choice(label: string, value: string, onchange: (key: string) => void)}
  <label class="v-stack text-soft">
    {label}
    <select {value} onchange={(event) => onchange(event.currentTarget.value)}>
      {#each keys as key (key)}<option value={key}>{key}</option>{/each}
    </select>
  </label>
{/snippet}

<div class="row v-stack">
  {@render choice(t('from'), from, setFrom)}
  <span aria-hidden="true">→</span>
  {@render choice(t('to'), to, setTo)}
</div>

<style>
  .row {
    grid-template-columns: minmax(0, 1fr) auto minmax(0, 1fr);
    align-items: center;
    font-weight: 700;
  }
  label {
    grid-template-columns: auto minmax(0, 1fr);
    align-items: center;
    font-size: var(--text-s);
    font-weight: 500;
  }
  select {
    min-width: 0;
    min-height: var(--target);
    padding: 0 0 0 var(--space-2);
    border-radius: var(--radius-m);
    font-size: var(--text-m);
    font-weight: 650;
  }
</style>
