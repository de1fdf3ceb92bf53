<script lang="ts">
  import { t as common } from '#client/src/text/messages.ts';
  import { systemFor } from '#shared/systems/system.ts';
  import { isTakenByNodes } from '#shared/workloads/workload.ts';
  import { t } from './messages.ts';
  import type { OwnNodeView } from '../own-node-view.ts';
  import { ownValueText } from '../../requests/request-text.ts';
  import type { LocalNode } from '../../state/seat.svelte.ts';
  import Button from '#client/src/ui/Button.svelte';
  import { isStoredElsewhere, openingValuesOf, withOpeningValues, type KeyValues } from './key-values.ts';
  import type MergeDialog from '../../merge/MergeDialog.svelte';
  import NodeCopy from './NodeCopy.svelte';
  import Term from '../../glossary/Term.svelte';
  import Icon from '#client/src/ui/Icon.svelte';
  import { gitMerge } from '#client/src/ui/icons.ts';

  /** All of the node's data, with its versions. Concurrent values stand side by side until somebody merges them. */
  type Props = {
    readonly seat: LocalNode;
    readonly nodeView: OwnNodeView;
    readonly canMerge: boolean;
    /** The student may only look: nothing offers or suggests a request. */
    readonly isReadOnly: boolean;
  };
  let { seat, nodeView, canMerge, isReadOnly }: Props = $props();

  const keyValues = $derived(withOpeningValues(nodeView));
  /** A thing that belongs to this node is the student's, whose name only this page knows. */
  function shown(value: KeyValues['values'][number]): KeyValues['values'][number] {
    const isOwn = value === nodeView.id && isTakenByNodes(nodeView.workload);
    return isOwn ? ownValueText(nodeView.id, seat.summary?.name ?? '') : value;
  }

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
      Dialog ??= (await import('../../merge/MergeDialog.svelte')).default;
    } catch {
      // Away from the network: the press asks again, and says so.
    }
  }

  async function merge(key: string): Promise<void> {
    merging = keyValues.find((copy) => copy.key === key) ?? null;
    await loadDialog();
    hasFailed = Dialog === null;
    mergeOpen = true;
  }
</script>

<div class="card">
  <NodeCopy
    copies={keyValues.map((copy) => ({ ...copy, values: copy.values.map(shown) }))}
    opening={openingValuesOf(nodeView)[0]?.value}
    isElsewhere={isStoredElsewhere(nodeView)}
    canRead={!isReadOnly}
    hasNames={isTakenByNodes(nodeView.workload)}
  >
    {#snippet details({ key, values, version })}
      <div class="v-stack contained gap-1 text-s text-soft">
        {#if version !== ''}
          <p class="mono"><Term text={version} kind="version" of={key} /></p>
        {/if}
        {#if values.length > 1}
          <p><b class="text-info">{t('siblings', { count: values.length })}</b></p>
          <p>{t('siblingsText')}</p>
          {#if !isReadOnly && systemFor(nodeView.system, key).canMerge}
            <Button tone="primary" onclick={() => merge(key)} disabled={!canMerge}>
              {#snippet icon()}<Icon path={gitMerge} size={20} />{/snippet}
              {t('merge')}
            </Button>
          {/if}
          {#if hasFailed}<p role="alert">{common('loadFailed')}</p>{/if}
        {/if}
      </div>
    {/snippet}
  </NodeCopy>
</div>

{#if !isReadOnly && merging !== null && Dialog !== null}
  <Dialog bind:open={mergeOpen} {seat} keyValues={merging} />
{/if}
