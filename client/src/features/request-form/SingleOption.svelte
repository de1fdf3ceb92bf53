<script lang="ts">
  import type { OptionValue, Value } from '#shared/sim/operation.ts';
  import type { OptionDomain } from '#shared/systems/options.ts';
  import { optionText } from '#client/src/text/operations.ts';
  import { t } from './messages.ts';
  import { valueFrom } from './request-draft.ts';
  import Segmented from '#client/src/ui/Segmented.svelte';
  import { currentLanguage } from '#shared/text/catalogue.ts';

  /** An option that holds one value. Undefined: not given, so that the default holds. */
  type Props = {
    readonly name: string;
    readonly domain: Exclude<OptionDomain, { kind: 'record' }>;
    readonly text: string;
    readonly value: OptionValue | undefined;
    /** Values like the ones that are compared with: a typed number is one where these are. */
    readonly like: readonly Value[];
    /** In little room: lists instead of rows of buttons, and the text where the mouse rests. */
    readonly compact?: boolean;
    readonly onchange: (value: OptionValue | undefined) => void;
  };
  let { name, domain, text, value, like, compact = false, onchange }: Props = $props();
  const id = $props.id();

  function choose(chosen: string): void {
    onchange(domain.kind !== 'choice' ? undefined : domain.choices.find((one) => String(one) === chosen));
  }
</script>

<div class={['option v-stack contained gap-1', { compact }]} title={compact ? text : undefined} lang="en">
  {#if domain.kind === 'choice' && domain.default !== null && domain.choices.length <= 3 && !compact}
    <Segmented
      label={name}
      options={domain.choices.map((choice) => ({ value: String(choice), label: String(choice) }))}
      value={optionText(value ?? domain.default)}
      onchange={choose}
    />
  {:else}
    <label class="h-stack text-strong" for={id}>{name}</label>
    {#if domain.kind === 'choice'}
      <select
        {id}
        value={optionText(value ?? domain.default ?? '')}
        onchange={(event) => choose(event.currentTarget.value)}
      >
        {#if domain.default === null}<option value="" lang={currentLanguage()}>{t('notGiven')}</option>{/if}
        {#each domain.choices as choice (choice)}
          <option value={String(choice)}>
            {String(choice)}
          </option>
        {/each}
      </select>
    {:else if domain.kind === 'integer'}
      <span class="number v-stack text-soft">
        <input
          {id}
          type="number"
          step="1"
          min={domain.min}
          max={domain.max}
          placeholder={domain.default === null ? t('notGiven') : String(domain.default)}
          value={value ?? ''}
          onchange={({ currentTarget }) =>
            onchange(currentTarget.value === '' ? undefined : Math.round(currentTarget.valueAsNumber))
          }
        />
        {domain.unit}
      </span>
    {:else}
      <input
        {id}
        type="text"
        maxlength={200}
        autocomplete="off"
        autocapitalize="none"
        placeholder={t('notGiven')}
        value={value ?? ''}
        onchange={({ currentTarget: { value: typed } }) =>
          onchange(typed.trim() === '' ? undefined : valueFrom(typed, like))
        }
      />
    {/if}
  {/if}
  {#if text !== '' && !compact}<p class="text-xs text-soft">{text}</p>{/if}
</div>

<style>
  label {
    font-size: var(--text-s);
  }
  select,
  input {
    width: 100%;
    min-height: var(--target);
    border-radius: var(--radius-m);
    font-weight: 600;
  }
  .compact select,
  .compact input {
    min-height: 2.25rem;
    border-radius: var(--radius-s);
    font-weight: 500;
  }
  .number {
    grid-template-columns: minmax(0, 1fr) auto;
    align-items: center;
    font-size: var(--text-s);
  }
</style>
