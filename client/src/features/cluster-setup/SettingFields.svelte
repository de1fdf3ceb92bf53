<script lang="ts">
  import { t } from './messages.ts';
  import type { OfferedKnob, Settings } from '#client/src/net/http.ts';

  /** The settings of a system, each with its real default, but for those that only scripts set. */
  type Props = {
    readonly knobs: readonly OfferedKnob[];
    readonly values: Settings;
    /** A plain name to show before the one that the system itself uses. */
    readonly nameOf?: (name: string) => string;
    readonly onchange: (name: string, value: string | number | boolean) => void;
  };
  let { knobs, values, nameOf, onchange }: Props = $props();
  const id = $props.id();
  const shown = $derived(knobs.filter(({ forScripts }) => forScripts !== true));
  let wrong = $state.raw<readonly string[]>([]);

  /** A wrong number is told at once, by name; it keeps the form from being sent. */
  function setNumber(name: string, field: HTMLInputElement): void {
    const isRight = field.validity.valid;
    wrong = [...wrong.filter((other) => other !== name), ...(isRight ? [] : [name])];
    if (isRight) onchange(name, field.valueAsNumber);
  }
</script>

{#if shown.length === 0}<p>{t('noSettings')}</p>{/if}
<ul class="v-stack gap-4">
  {#each shown as knob (knob.name)}
    <li>
      {#if nameOf === undefined}
        <label translate="no" class="mono text-strong" for="{id}-{knob.name}">{knob.name}</label>
      {:else}
        <div>
          <label class="text-strong" for="{id}-{knob.name}">{nameOf(knob.name)}</label>
          <code translate="no" class="text-xs text-faint break-anywhere">{knob.name}</code>
        </div>
      {/if}
      {#if knob.kind === 'integer'}
        <input
          id="{id}-{knob.name}"
          type="number"
          min={knob.min}
          max={knob.max}
          step="1"
          required
          value={values[knob.name] ?? knob.default}
          aria-describedby="{id}-{knob.name}-text"
          aria-invalid={wrong.includes(knob.name)}
          onchange={({ currentTarget }) => setNumber(knob.name, currentTarget)}
        />
      {:else if knob.kind === 'boolean'}
        <input
          id="{id}-{knob.name}"
          type="checkbox"
          checked={Boolean(values[knob.name] ?? knob.default)}
          aria-describedby="{id}-{knob.name}-text"
          onchange={({ currentTarget }) => onchange(knob.name, currentTarget.checked)}
        />
      {:else}
        <select
          id="{id}-{knob.name}"
          value={values[knob.name] ?? knob.default}
          aria-describedby="{id}-{knob.name}-text"
          onchange={({ currentTarget }) => onchange(knob.name, currentTarget.value)}
        >
          {#each knob.choices as choice (choice)}
            <option value={choice} translate="no">
              {choice}
            </option>
          {/each}
        </select>
      {/if}
      {#if knob.kind === 'integer' && wrong.includes(knob.name)}
        <p class="wrong" role="alert">
          {t('wrongSetting', {
            name: nameOf?.(knob.name) ?? knob.name,
            min: knob.min,
            max: knob.max,
            unit: knob.unit,
          })}
        </p>
      {/if}
      <p id="{id}-{knob.name}-text">
        <span lang="en">{knob.text}</span>
        <span>
          {#if knob.kind === 'integer'}
            {t('range', {
              min: knob.min,
              max: knob.max,
              unit: knob.unit,
              value: String(knob.default),
            })}
          {:else if knob.kind === 'boolean'}
            {t('defaultIs', { value: knob.default ? t('on') : t('off') })}
          {:else}
            {t('defaultIs', { value: knob.default })}
          {/if}
        </span>
      </p>
    </li>
  {/each}
</ul>

<style>
  li {
    display: grid;
    grid-template-columns: minmax(0, 1fr) auto;
    align-items: center;
    gap: var(--space-1) var(--space-3);
  }
  input[type='number'],
  select {
    width: 8.5rem;
    min-height: var(--target);
    padding: 0 var(--space-3);
    border-radius: var(--radius-m);
  }
  select {
    width: auto;
  }
  input[type='checkbox'] {
    width: 1.75rem;
    height: 1.75rem;
    margin: 0.5rem;
    accent-color: var(--ink);
  }
  p {
    grid-column: 1 / -1;
    font-size: var(--text-s);
    color: var(--ink-soft);
  }
  p.wrong {
    color: var(--fail);
    font-weight: 600;
  }
  p span + span {
    color: var(--ink-faint);
  }
</style>
