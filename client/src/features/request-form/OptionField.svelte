<script lang="ts">
  import { lookUp } from '#shared/base/table.ts';
  import type { OptionValue, Value } from '#shared/sim/operation.ts';
  import type { OptionDomain } from '#shared/systems/options.ts';
  import { firstOf } from './request-draft.ts';
  import SingleOption from './SingleOption.svelte';

  /** One option of an operation, whatever it may hold. Undefined: not given, so that the default holds. */
  type Props = {
    readonly name: string;
    readonly domain: OptionDomain;
    readonly text: string;
    readonly value: OptionValue | undefined;
    /** Values like the ones that are compared with: a typed number is one where these are. */
    readonly like: readonly Value[];
    /** In little room: lists instead of rows of buttons, and the text where the mouse rests. */
    readonly compact?: boolean;
    readonly onchange: (value: OptionValue | undefined) => void;
  };
  let { name, domain, text, value, like, compact = false, onchange }: Props = $props();

  const fields = $derived(typeof value === 'object' && value !== null ? value : null);
</script>

{#if domain.kind !== 'record'}
  <SingleOption {name} {domain} {text} {value} {like} {compact} {onchange} />
{:else}
  <fieldset class="v-stack contained gap-1" title={compact ? text : undefined} lang="en">
    <label class="h-stack text-strong">
      <input
        type="checkbox"
        checked={fields !== null}
        onchange={({ currentTarget }) => onchange(currentTarget.checked ? firstOf(domain) : undefined)}
      />
      {name}
    </label>
    {#if fields !== null}
      {#each domain.fields as field (field.name)}
        {#if field.kind !== 'record'}
          <SingleOption
            name={field.name}
            domain={field}
            text=""
            {like}
            {compact}
            value={lookUp(fields, field.name)}
            onchange={(part) => onchange({ ...fields, [field.name]: (part ?? firstOf(field)) as Value })}
          />
        {/if}
      {/each}
    {/if}
    {#if !compact}<p class="text-xs text-soft">{text}</p>{/if}
  </fieldset>
{/if}

<style>
  label {
    font-size: var(--text-s);
  }
  input {
    width: 1.4rem;
    height: 1.4rem;
    accent-color: var(--ink);
  }
</style>
