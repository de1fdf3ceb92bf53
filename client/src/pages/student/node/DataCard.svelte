<script lang="ts">
  import { t as common } from '../../../text/messages.ts';
  import { systemFor } from '../../../../../shared/systems/system.ts';
  import { isTakenByNodes } from '../../../../../shared/workloads/workload.ts';
  import { t } from '../messages.ts';
  import type { OwnNodeView } from './own-node-view.ts';
  import { ownValueText } from '../requests/request-text.ts';
  import type { Seat } from '../state/seat.svelte.ts';
  import Button from '../../../ui/Button.svelte';
  import { isStoredElsewhere, keyValuesOf, type KeyValues } from './key-values.ts';
  import type MergeDialog from '../merge/MergeDialog.svelte';
  import Stored from './Stored.svelte';
  import Term from '../glossary/Term.svelte';
  import Icon from '../../../ui/Icon.svelte';
  import { gitMerge } from '../../../ui/icons.ts';

  /** The node's own data. Concurrent values stand side by side until somebody merges them. */
  type Props = {
    readonly seat: Seat;
    readonly nodeView: OwnNodeView;
    readonly canMerge: boolean;
    /** The student may only look: nothing offers or suggests a request. */
    readonly isReadOnly: boolean;
  };
  let { seat, nodeView, canMerge, isReadOnly }: Props = $props();

  const keyValues = $derived(keyValuesOf(nodeView));
  const translate = $derived(isTakenByNodes(nodeView.workload) ? 'no' : 'yes');
  /** A thing that belongs to this node is the student's, whose name only this page knows. */
  function shown(value: KeyValues['values'][number]): KeyValues['values'][number] {
    const isOwn = value === nodeView.id && isTakenByNodes(nodeView.workload);
    return isOwn ? ownValueText(nodeView.id, seat.summary?.name ?? '') : value;
  }

  const emptyText = $derived.by(() => {
    if (isStoredElsewhere(nodeView))
      return isReadOnly ? t('dataElsewhere') : `${t('dataElsewhere')} ${t('readHint')}`;
    return isReadOnly ? t('dataEmpty') : `${t('dataEmpty')} ${nodeView.workload.summary}`;
  });
  let merging = $state.raw<KeyValues | null>(null);
  let mergeOpen = $state(false);
  let hasFailed = $state(false);
  let Dialog = $state.raw<typeof MergeDialog | null>(null);

  // Most classes never see siblings: the dialog is fetched when the first ones are there, ahead of the press.
  let isFetched = false;
  $effect(() => {
    if (isFetched || !keyValues.some(({ values }) => values.length > 1)) return;
    isFetched = true;
    void loadDialog();
  });

  async function loadDialog(): Promise<void> {
    try {
      Dialog ??= (await import('../merge/MergeDialog.svelte')).default;
    } catch {
      // Away from the network: the press asks again, and says so.
    }
  }

  async function merge(one: KeyValues): Promise<void> {
    await loadDialog();
    hasFailed = Dialog === null;
    merging = one;
    mergeOpen = true;
  }
</script>

<section class="card" aria-labelledby="data-title">
  <h2 class="eyebrow" id="data-title">{t('data')}</h2>
  {#if keyValues.length === 0}<p class="empty">
      {emptyText}
    </p>{/if}
  <ul class="keys">
    {#each keyValues as one (one.key)}
      <li class={{ conflict: one.values.length > 1 }}>
        <p class="head">
          <span class="key mono">{one.key}</span>
          <span class="version mono"
            >{#if one.fromRead}{t('lastRead')}{:else}<Term
                text={one.version}
                kind="version"
                of={one.key}
              />{/if}</span
          >
        </p>
        {#if one.values.length > 1}
          <div class="siblings">
            <p class="count">{t('siblings', { count: one.values.length })}</p>
            <ul {translate}>
              {#each one.values as value, index (index)}<li><Stored value={shown(value)} large /></li>{/each}
            </ul>
            <p class="why">{t('siblingsText')}</p>
            {#if !isReadOnly && systemFor(nodeView.system, one.key).canMerge}<Button
                tone="primary"
                onclick={() => merge(one)}
                disabled={!canMerge}
              >
                {#snippet icon()}<Icon path={gitMerge} size={20} />{/snippet}{t('merge')}
              </Button>{/if}
            {#if hasFailed}<p role="alert">{common('loadFailed')}</p>{/if}
          </div>
        {:else}
          {#each one.values as value, index (index)}
            {#key JSON.stringify(value) + one.version}<div class="fresh" {translate}>
                <Stored value={shown(value)} large />
              </div>{/key}
          {/each}
        {/if}
      </li>
    {/each}
  </ul>
</section>

{#if !isReadOnly && merging !== null && Dialog !== null}
  <Dialog bind:open={mergeOpen} {seat} keyValues={merging} />
{/if}

<style>
  .card {
    display: grid;
    gap: var(--space-3);
  }
  .empty {
    color: var(--ink-faint);
    font-size: var(--text-s);
  }
  .keys {
    display: grid;
    grid-template-columns: repeat(auto-fill, minmax(min(100%, 14rem), 1fr));
    gap: var(--space-3);
  }
  .keys > li {
    min-width: 0;
    padding: var(--space-3);
    border: 1px solid var(--line);
    border-radius: var(--radius-m);
  }
  /* On a small phone two keys stand side by side, so that several can be seen. */
  @media (max-width: 55.99rem) and (max-height: 42rem) {
    .card {
      gap: var(--space-2);
    }
    .keys {
      grid-template-columns: repeat(auto-fit, minmax(7.5rem, 1fr));
      gap: var(--space-2);
    }
    .keys > li {
      padding: var(--space-2) var(--space-3);
    }
  }
  .head {
    display: flex;
    flex-wrap: wrap;
    justify-content: space-between;
    gap: 0 var(--space-3);
    font-size: var(--text-s);
  }
  .key {
    font-weight: 650;
    overflow-wrap: anywhere;
  }
  .version {
    color: var(--ink-faint);
    overflow-wrap: anywhere;
  }
  .fresh {
    border-radius: var(--radius-s);
    animation: fresh 900ms ease-out;
  }
  .keys > li.conflict {
    grid-column: 1 / -1;
    border: 2px solid var(--info);
    background: var(--info-tint);
  }
  .keys > li.conflict .version {
    color: var(--ink-soft);
  }
  .siblings {
    display: grid;
    gap: var(--space-2);
  }
  .siblings ul {
    display: grid;
    grid-template-columns: repeat(auto-fit, minmax(7rem, 1fr));
    gap: var(--space-2);
  }
  .siblings ul li {
    padding: var(--space-2) var(--space-3);
    border: 1.5px solid var(--info);
    border-radius: var(--radius-m);
    background: var(--surface);
  }
  .count {
    font-weight: 700;
    color: var(--info);
  }
  .why {
    font-size: var(--text-s);
    color: var(--ink-soft);
  }
  @keyframes fresh {
    from {
      background: var(--group-tint, var(--accent-tint));
    }
  }
</style>
