<script lang="ts">
  import type { SceneNode } from '#shared/scene/model.ts';
  import NodeDisc from '#client/src/diagrams/stage/parts/NodeDisc.svelte';
  import ValueChip from '#client/src/diagrams/stage/parts/ValueChip.svelte';
  import LessonText from '#client/src/ui/LessonText.svelte';
  import { t } from './messages.ts';
  import type { KnownPeer } from './model.ts';

  /** Another node, and under it what it has told the student's node. */
  const { peer }: { readonly peer: KnownPeer } = $props();

  const { ids, label, leadingRole, isSilent, told } = $derived(peer);
  const node: SceneNode = $derived({
    ids,
    label,
    isLeader: leadingRole !== null,
    status: 'up',
    role: null,
    isClient: false,
    isFocused: false,
    holdings: [],
    log: [],
    notes: [],
    meter: null,
    requests: [],
  });
</script>

<div class={['peer', { silent: isSilent }]}>
  <div class="disc" data-box><NodeDisc id={ids.join()} {label} {node} isOutvoted={false} /></div>
  <div class="facts" data-box>
    {#if isSilent}<b class="text-fail">{t('peer.silent')}</b>{/if}
    {#if told !== null}
      <div class={['told', { earlier: told.isEarlier }]}>
        {#if told.isEarlier}<span>{t('peer.earlier')}</span>{/if}
        {#if told.word !== null}<b class={{ 'text-accent': !told.isEarlier }}>{told.word}</b>{/if}
        {#if told.key !== null}
          <bdi><LessonText text={told.key} inline /></bdi>
        {/if}
        {#each told.values as value, i (i)}<ValueChip {value} />{/each}
      </div>
    {:else if !isSilent && peer.placeholder !== null}
      <span class="unknown">{t(`peer.${peer.placeholder}`)}</span>
    {/if}
  </div>
</div>

<style>
  .peer,
  .facts {
    display: flex;
    flex-direction: column;
    gap: 0.15em;
    align-items: center;
    min-width: 0;
  }
  .disc,
  .facts {
    max-width: 100%;
  }
  .facts {
    /* A word and a value fit, so that their arrival moves nothing. */
    min-height: var(--facts-height);
    margin-top: 0.1em;
    hyphens: auto;
  }
  .silent .disc :global(.node) {
    border-color: var(--fail);
    border-style: dashed;
  }
  .silent .disc :global(.node:not(.leader)) {
    background: none;
    color: var(--fail);
  }
  .told {
    display: flex;
    flex-flow: var(--told-flow, row wrap);
    gap: 0.1em 0.3em;
    align-items: center;
    justify-content: center;
    max-width: 100%;
  }
  .unknown,
  bdi {
    color: var(--ink-soft);
    font-weight: 600;
  }
  .earlier {
    color: var(--ink-faint);
  }
  /* What a node said earlier may no longer be true, so it keeps only the outline of its colour. */
  .earlier :global(.chip) {
    border-color: var(--named, var(--line-strong));
    background: none;
    color: var(--ink-faint);
    font-weight: 500;
  }
</style>
