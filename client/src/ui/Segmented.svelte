<script lang="ts" generics="T extends string">
  /** One of a few, all in sight: native radio buttons in a row, so arrows and screen readers work. */
  type Props = {
    readonly label: string;
    readonly options: readonly { readonly value: T; readonly label: string }[];
    readonly hideLabel?: boolean;
    readonly compact?: boolean;
    value: T;
    readonly onchange?: (value: T) => void;
  };
  let { label, options, hideLabel = false, compact = false, value = $bindable(), onchange }: Props = $props();
  const id = $props.id();
</script>

<fieldset class={{ compact }}>
  <legend class={['text-s text-strong', { unseen: hideLabel }]}>{label}</legend>
  <div class="row">
    {#each options as option (option.value)}
      <label>
        <input
          type="radio"
          name={id}
          value={option.value}
          bind:group={value}
          onchange={() => onchange?.(option.value)}
        />
        <span class="centered text-soft text-strong">{option.label}</span>
      </label>
    {/each}
  </div>
</fieldset>

<style>
  legend {
    padding: 0;
    margin-bottom: var(--space-1);
  }
  legend.unseen {
    margin: -1px;
  }
  .row {
    display: inline-flex;
    flex-wrap: wrap;
    max-width: 100%;
    padding: 3px;
    gap: 3px;
    border-radius: var(--radius-m);
    background: var(--sunken);
  }
  label {
    position: relative;
  }
  input {
    position: absolute;
    inset: 0;
    opacity: 0;
    margin: 0;
    cursor: pointer;
  }
  span {
    min-height: calc(var(--target) - 6px);
    padding: 0 var(--space-3);
    border: 1.5px solid transparent;
    border-radius: calc(var(--radius-m) - 3px);
    font-size: var(--text-s);
    transition: background-color var(--quick);
  }
  .compact span {
    min-height: 2.125rem;
    padding: 0 var(--space-2);
    font-size: var(--text-xs);
  }
  input:checked + span {
    background: var(--surface);
    border-color: var(--line-strong);
    color: var(--ink);
  }
  input:focus-visible + span {
    outline: 3px solid var(--focus);
    outline-offset: 1px;
  }
  input:disabled + span {
    color: var(--ink-faint);
  }
</style>
