<script lang="ts">
  import { isName } from '#shared/base/table.ts';
  import { requestVerb } from '#shared/describe/verbs/request-verb.ts';
  import type {
    NodeId,
    OperationKind,
    OperationRequest,
    Options,
    OptionValue,
  } from '#shared/sim/operation.ts';
  import { systemFor, type System } from '#shared/systems/system.ts';
  import { refuseRequest } from '#shared/workloads/request.ts';
  import { isTakenByNodes, keysOfWorkload, type Workload } from '#shared/workloads/workload.ts';
  import { displayName } from '#shared/text/catalogue.ts';
  import { t as common } from '#client/src/text/messages.ts';
  import {
    has,
    isCollection,
    offersOn,
    optionsFor,
    quickValues,
    requestFrom,
    valueFrom,
    wantsNumbers,
  } from '#client/src/features/request-form/request-draft.ts';
  import { optionText } from '#client/src/text/operations.ts';
  import Button from '#client/src/ui/Button.svelte';
  import FromTo from './FromTo.svelte';
  import KeyChips from './KeyChips.svelte';
  import KeyChoice from './KeyChoice.svelte';
  import ValueChoice from './ValueChoice.svelte';
  import Icon from '#client/src/ui/Icon.svelte';
  import { slidersHorizontal } from '#client/src/ui/icons.ts';
  import { t } from '../messages.ts';
  import { t as requestText } from './messages.ts';
  import { ownValueText } from './request-text.ts';

  /** The offers of the workload: first the key, then the value, and a large button for each thing to do. */
  type Props = {
    readonly workload: Workload;
    readonly system: System;
    /** The node that asks: seats and locks are taken in its name, */
    readonly node: NodeId;
    /** with the student's own beside it, which is never sent. */
    readonly name: string;
    readonly enabled: boolean;
    readonly onperform: (request: OperationRequest) => void;
  };
  let { workload, system, node, name, enabled, onperform }: Props = $props();

  const keys = $derived(keysOfWorkload(workload));
  // svelte-ignore state_referenced_locally
  let key = $state(keys[0] ?? '');
  // svelte-ignore state_referenced_locally
  let to = $state(keys[1] ?? '');
  /** The last choice from each list of values: somebody who goes to another key and back finds it again. */
  let values = $state.raw<Readonly<Record<string, string>>>({});
  let set = $state.raw<Options>({});
  let optionsOpen = $state(false);
  let errorMessage = $state<string | null>(null);

  const offers = $derived(offersOn(workload, key));
  const valued = $derived(offers.find((offer) => offer.values.length > 0));
  const quick = $derived(valued === undefined ? [] : quickValues(workload, valued, node));
  const list = $derived(quick.join(' '));
  const value = $derived(values[list] ?? String(quick[0] ?? ''));
  const transfers = $derived(workload.offers.some(({ kind }) => has(kind, 'to')));
  const known = $derived(
    systemFor(system, key).options.filter((option) => offers.some(({ kind }) => option.kinds.includes(kind))),
  );

  /** Cassandra's requests each choose a consistency level, which is too important to hide among the options. */
  const level = $derived(known.find(({ name, default: given }) => name === 'consistency' && given === null));
  const others = $derived(known.filter((option) => option !== level));
  const setOthers = $derived(
    others.flatMap(({ name }) => (set[name] === undefined ? [] : `${name} ${optionText(set[name])}`)),
  );

  function setOption(option: string, chosen: OptionValue | undefined): void {
    const { [option]: _, ...rest } = set;
    set = chosen === undefined ? rest : { ...rest, [option]: chosen };
  }

  function perform(kind: OperationKind): void {
    errorMessage = errorMessageFor(kind);
    if (errorMessage !== null) return;
    const options = optionsFor(kind, known, set);
    const request = requestFrom({ kind, key, value, expected: '', to }, quick, options);
    errorMessage = refuseRequest(system, workload, request);
    if (errorMessage === null) onperform(request);
  }

  function errorMessageFor(kind: OperationKind): string | null {
    if (!isName(key)) return t('needsKey', { brace: '{', symbols: '. _ : / - { }' });
    if (!has(kind, 'value') || valued === undefined) return null;
    if (value.trim() === '') return t('needsValue');
    return wantsNumbers(quick) && typeof valueFrom(value, quick) !== 'number' ? t('needsNumber') : null;
  }

  /** The rest of a button's meaning, where the row above does not say it: the value. */
  function noteFor(kind: OperationKind): string {
    if (workload.freeKeys) return '';
    if (transfers) return has(kind, 'to') ? value.trim() : key;
    if (!has(kind, 'value') || valued === undefined) return '';
    return isTakenByNodes(workload) ? ownValueText(node, name) : displayName(value.trim());
  }
</script>

<form
  class="v-stack contained"
  onsubmit={(event) => {
    event.preventDefault();
    const [first] = offers;
    if (first !== undefined) perform(first.kind);
  }}
>
  <div class="what v-stack contained">
    {#if transfers}
      <FromTo {keys} bind:from={key} bind:to />
    {:else if !workload.freeKeys && keys.length > 1}
      <KeyChips {keys} bind:key />
    {/if}
    {#if quick.length > 1 || workload.freeKeys}
      <ValueChoice
        label={isCollection(workload, key) ? t('item') : t('value')}
        values={quick.map(String)}
        numbers={wantsNumbers(quick)}
        bind:value={() => value, (typed) => (values = { ...values, [list]: typed })}
      >
        {#snippet before()}
          {#if workload.freeKeys}<KeyChoice {keys} bind:key />{/if}
        {/snippet}
      </ValueChoice>
    {/if}
    {#if level?.kind === 'choice'}
      <label class="level text-strong text-s">
        {requestText('level')}
        <select
          value={set[level.name] ?? ''}
          onchange={({ currentTarget }) => setOption(level.name, currentTarget.value || undefined)}
        >
          <option value="">{requestText('level.default')}</option>
          {#each level.choices as choice (choice)}<option value={choice} lang="en">{choice}</option>{/each}
        </select>
      </label>
    {/if}
  </div>
  {#if optionsOpen}
    <div class="options v-stack gap-3">
      <!-- Most people never open them, and they are a thirtieth of the page. -->
      {#await import('#client/src/features/request-form/OptionField.svelte') then { default: OptionField }}
        {#each others as option (option.name)}
          <OptionField
            name={option.name}
            domain={option}
            text={option.text}
            like={quick}
            value={set[option.name]}
            onchange={(chosen) => setOption(option.name, chosen)}
          />
        {/each}
      {:catch}
        <p role="alert">{common('loadFailed')}</p>
      {/await}
    </div>
  {:else if setOthers.length > 0}
    <p class="text-s text-soft">{requestText('optionsSet', { options: setOthers.join(', ') })}</p>
  {/if}
  {#if errorMessage !== null}<p class="text-fail text-strong text-s" role="alert">{errorMessage}</p>{/if}
  <div class="buttons">
    {#each offers as { kind }, index (kind)}
      <Button
        tone={index === 0 ? 'primary' : 'plain'}
        type={index === 0 ? 'submit' : 'button'}
        size="l"
        wide
        disabled={!enabled}
        onclick={index === 0 ? undefined : () => perform(kind)}
      >
        {requestVerb(kind)}{#if noteFor(kind) !== ''}
          <small translate={isTakenByNodes(workload) ? 'no' : 'yes'}>
            {noteFor(kind)}
          </small>
        {/if}
      </Button>
    {/each}
    {#if others.length > 0}
      <Button size="l" aria-expanded={optionsOpen} onclick={() => (optionsOpen = !optionsOpen)}>
        <span class="toggle"><Icon path={slidersHorizontal} size={18} />{t('options')}</span>
      </Button>
    {/if}
  </div>
</form>

<style>
  .options {
    max-height: 38vh;
    overflow-y: auto;
  }
  .buttons {
    display: flex;
    gap: var(--space-2);
  }
  .buttons :global(.button) {
    /* A longer word takes more of the row. */
    flex: 1 1 auto;
    width: auto;
    min-width: 4rem;
    padding: 0 var(--space-1);
    font-size: clamp(1rem, 4.6vw, 1.25rem);
  }
  .buttons :global(.button.primary) {
    flex-grow: 3;
  }
  /* A long value, such as a revision, ends at the edge of its own button. */
  .buttons :global(.button > span) {
    flex: 1;
    min-width: 0;
  }
  .buttons :global(.button[aria-expanded]) {
    flex: none;
    min-width: 3.5rem;
  }
  .toggle {
    display: grid;
    justify-items: center;
    font-size: var(--text-xs);
  }
  .level {
    display: flex;
    flex-wrap: wrap;
    align-items: center;
    gap: 0 var(--space-2);
  }
  .level select {
    flex: 1 1 9rem;
    min-width: 0;
    min-height: var(--target);
    border-radius: var(--radius-m);
    font-weight: 600;
  }
  /* With a font twice as large the first button has a row of its own, and stays in view. */
  @media (max-width: 16rem) {
    .buttons {
      flex-wrap: wrap;
    }
    .buttons :global(.button) {
      min-height: var(--target);
    }
  }
  /* A phone on its side: everything in one row. */
  @media (max-height: 30rem) and (min-width: 34rem) {
    form {
      grid-template-columns: minmax(0, 6fr) minmax(0, 5fr);
      align-items: center;
    }
    .buttons :global(.button) {
      font-size: 1rem;
    }
  }
  small {
    display: block;
    /* As wide as the button's own word makes it. */
    width: 0;
    min-width: 100%;
    overflow: hidden;
    font-size: var(--text-xs);
    font-weight: 500;
    text-overflow: ellipsis;
  }
</style>
