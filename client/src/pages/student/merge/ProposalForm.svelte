<script lang="ts">
  import { onMount } from 'svelte';
  import { lookUp } from '#shared/base/table.ts';
  import { requestLabel } from '#shared/describe/requests/request-label.ts';
  import { valueText } from '#shared/describe/values.ts';
  import type { StoredValue, Value } from '#shared/sim/operation.ts';
  import { areSets, candidatesOf } from '#shared/teaching/merge/request.ts';
  import { displayName } from '#shared/text/catalogue.ts';
  import Button from '#client/src/ui/Button.svelte';
  import type { StudentState } from '../state/student-state.svelte.ts';
  import type { OpenMerge } from './merging.svelte.ts';
  import { t } from './messages.ts';
  import { readVersions } from './read-versions.ts';

  /** The conflict as this node sees it, and the student's proposal for it. */
  let { student, merge }: { readonly student: StudentState; readonly merge: OpenMerge } = $props();

  /** Only a read changes these, so that no row moves under a finger. */
  let versions = $state.raw<readonly StoredValue[]>([]);
  /** What the student has changed since their last proposal. */
  let draft = $state.raw<Value[] | null>(null);
  let status = $state<'idle' | 'sending' | 'refused'>('idle');
  let isReading = $state(false);

  const candidates = $derived(candidatesOf(versions));
  const isSet = $derived(areSets(versions));
  const undisputed = $derived(
    candidates.filter((item) => versions.every((version) => [version].flat().includes(item))),
  );
  /** A node's writes can also be the teacher's, or those of a student who shares it. */
  const stakes = $derived(
    (student.seat.nodeView?.operations ?? []).filter(
      (write) => student.seat.pendingRequests.sent.has(write) && merge.stakes.includes(write.id),
    ),
  );
  const keep = $derived(
    (draft ?? merge.mine ?? (isSet ? undisputed : [])).filter((item) => candidates.includes(item)),
  );
  const isProposed = $derived(draft === null && merge.mine !== null);
  const statusText = $derived.by(() => {
    if (isProposed) return t('proposed');
    if (status === 'refused') return t('refused');
    return status === 'idle' && merge.mine !== null ? t('changed') : '';
  });

  async function read(): Promise<void> {
    const { seat } = student;
    versions = lookUp(seat.nodeView?.view.data ?? {}, merge.key)?.values ?? [];
    if (versions.length > 1) return;
    isReading = true;
    const found = await readVersions(seat, merge.key);
    if (found.length > 0) versions = found;
    isReading = false;
  }

  function toggle(item: Value): void {
    if (!isSet) draft = [item];
    else draft = keep.includes(item) ? keep.filter((other) => other !== item) : [...keep, item];
  }

  async function propose(event: SubmitEvent): Promise<void> {
    event.preventDefault();
    status = 'sending';
    const { ok } = await student.merging.propose(merge.number, keep);
    status = ok ? 'idle' : 'refused';
    if (ok) draft = null;
  }

  onMount(() => void read());

  /** Which of the versions, numbered from 1, contain an item. */
  function whereText(numbers: readonly number[], total: number): string {
    const [number] = numbers;
    if (numbers.length === total) return t('inAll', { total });
    return number !== undefined && numbers.length === 1
      ? t('inOne', { number })
      : t('inSome', { count: numbers.length, total });
  }
</script>

<form onsubmit={propose}>
  <h2>{t('title', { key: displayName(merge.key), versions: versions.length })}</h2>
  {#if isReading}
    <p role="status">{t('reading')}</p>
  {:else}
    {#if versions.length < 2}
      <p>{t('noConflict')}</p>
      <Button onclick={read}>{t('readAgain')}</Button>
    {:else if isSet}
      <ol class="text-s text-soft">
        {#each versions as version, i (i)}
          <li>
            <b>{t('version', { number: i + 1 })}</b>
            {valueText(version)}
          </li>
        {/each}
      </ol>
    {/if}
    <fieldset disabled={status === 'sending'}>
      <legend>{isSet ? t('items') : t('value')}</legend>
      {#each candidates as item (item)}
        {const numbers = $derived(
          versions.flatMap((version, i) => ([version].flat().includes(item) ? i + 1 : [])),
        )}
        {const stake = $derived(stakes.findLast(({ value }) => isSet && value === item))}
        <label class={{ kept: keep.includes(item) }}>
          <input
            type={isSet ? 'checkbox' : 'radio'}
            name="keep"
            checked={keep.includes(item)}
            onchange={() => toggle(item)}
          />
          <bdi>{valueText(item)}</bdi>
          {#if isSet && versions.length > 1}
            <small class="text-s text-soft">
              {whereText(numbers, versions.length)}
            </small>
          {/if}
          {#if stake !== undefined}
            <span class="stake">
              {t('stake', { request: requestLabel(stake) })}
              {#if keep.includes(item) === (stake.kind === 'remove')}
                <b class="text-fail">
                  {t('undoesStake')}
                </b>
              {/if}
            </span>
          {/if}
        </label>
      {/each}
    </fieldset>
    <footer>
      <p role="status" class={{ proposed: isProposed }}>
        {statusText}
      </p>
      {#if !isProposed}
        <Button
          type="submit"
          tone="primary"
          size="l"
          wide
          disabled={status === 'sending' || (!isSet && keep.length === 0)}
        >
          {status === 'sending' ? t('sending') : merge.mine === null ? t('propose') : t('change')}
        </Button>
      {/if}
    </footer>
  {/if}
</form>

<style>
  form,
  fieldset {
    display: flex;
    flex: 1;
    flex-direction: column;
    gap: var(--space-2);
    overflow-wrap: anywhere;
  }
  h2 {
    font-size: var(--text-l);
    font-weight: 800;
  }
  legend {
    padding: 0 0 var(--space-2);
    color: var(--ink-soft);
  }
  label {
    display: flex;
    flex-wrap: wrap;
    align-items: center;
    gap: 0 var(--space-3);
    min-height: var(--target);
    padding: var(--space-1) var(--space-3);
    border: 2px solid var(--line-strong);
    border-radius: var(--radius-m);
    background: var(--surface);
    cursor: pointer;
  }
  .kept {
    border-color: var(--accent);
    background: var(--accent-tint);
  }
  .stake {
    flex-basis: 100%;
    /* Room for the warning, so that no row moves under a finger. */
    min-height: 3.2em;
    font-size: var(--text-s);
  }
  input {
    flex: none;
    width: 1.5rem;
    height: 1.5rem;
    accent-color: var(--accent);
  }
  bdi {
    flex: 1;
    font-size: var(--text-l);
    font-weight: 700;
  }
  footer {
    position: sticky;
    bottom: 0;
    padding: var(--space-2) 0 var(--space-3);
    background: var(--ground);
  }
  .proposed {
    padding: var(--space-4) var(--space-2);
    border-radius: var(--radius-m);
    background: var(--ok-tint);
    color: var(--ok);
    font-weight: 700;
    text-align: center;
  }
</style>
