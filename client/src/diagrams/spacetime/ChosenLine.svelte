<script lang="ts">
  import { binText, requestText } from './describe.ts';
  import { lengthText } from './time-text.ts';
  import { exactTime } from '#client/src/text/format.ts';
  import { t } from './messages.ts';
  import type { Diagram } from './diagram-state.svelte.ts';
  import { operationOf } from './emphasis.ts';
  import { startOf } from './events.ts';
  import type { Scene } from './scene.ts';

  /** Describes the selected or hovered item, and offers its actions. */
  type Props = {
    readonly diagram: Diagram;
    readonly scene: Scene;
    readonly onseek: (at: number) => void;
  };
  let { diagram, scene, onseek }: Props = $props();

  const item = $derived(diagram.chosen ?? diagram.hovered);
  const operation = $derived.by(() => {
    const id = item === null ? null : operationOf(item);
    return id === null ? null : (diagram.bars.all.find((bar) => bar.operation.id === id)?.operation ?? null);
  });
  const isHeaped = $derived(scene.tiles.some(({ bins }) => bins !== null));
  const slotMs = $derived(scene.tiles.find(({ bins }) => bins !== null)?.bins?.slotMs ?? 0);
  const state = $derived.by(() => {
    if (diagram.failure !== null) return t('failed', { reason: diagram.failure });
    if (diagram.isOverfull) return t('overfull');
    if (!diagram.isWhole) return t('reading');
    if (isHeaped) return t('heaped', { count: scene.messages, scale: scene.scale, slot: lengthText(slotMs) });
    return t('shown', {
      count: scene.messages,
      from: exactTime(diagram.view.from),
      until: exactTime(diagram.view.until),
    });
  });
</script>

<div class="line">
  <!-- A part that scrolls must be reachable by keyboard. -->
  <!-- svelte-ignore a11y_no_noninteractive_tabindex -->
  <p class="what" aria-live="polite" tabindex="0">
    {#if item === null && diagram.bin !== null}
      {const bin = $derived(diagram.bin)}
      <strong>{binText(scene.rows.list[bin.row]?.name ?? '', bin)}</strong>
    {:else if item === null}
      <span class="none text-soft">{t('nothingChosen')}</span>
    {:else}
      <strong>{diagram.teller.item(item)}</strong>
      {#if operation !== null && item.kind === 'message'}
        <span class="text-soft">
          {t('ofOperation', { operation: `${operation.node}: ${requestText(operation)}` })}
        </span>
      {/if}
    {/if}
  </p>
  {#if diagram.chosen !== null}
    {const chosen = $derived(diagram.chosen)}
    <span class="do">
      <button onclick={() => onseek(startOf(chosen))}>{t('goThere')}</button>
      {#if chosen.kind !== 'operation'}
        <button aria-pressed={diagram.emphasis.kind === 'cone'} onclick={() => diagram.showCone()}>
          {t('cone')}
        </button>
      {/if}
      {#if operation !== null}
        <button
          aria-pressed={diagram.emphasis.kind === 'operation'}
          onclick={() => diagram.followOperation()}
        >
          {t('followOperation')}
        </button>
      {/if}
      <button onclick={() => diagram.choose(null)}>{t('letGo')}</button>
    </span>
  {/if}
  <p class={['state text-xs text-faint', { wait: !diagram.isWhole }]}>{state}</p>
</div>

<style>
  .line {
    display: flex;
    align-items: center;
    gap: var(--space-1) var(--space-3);
    min-height: 2.25rem;
    font-size: var(--text-s);
  }
  .what {
    flex: 1 1 14rem;
    min-width: 0;
    max-height: 2.7em;
    overflow: hidden auto;
    overflow-wrap: anywhere;
  }
  .state {
    flex: 0 1 auto;
    text-align: right;
  }
  .wait {
    color: var(--info);
  }
  .do {
    display: flex;
    flex: none;
    gap: var(--space-1);
  }
  button {
    min-height: 2.25rem;
    padding: 0 var(--space-2);
    border: 1.5px solid var(--line-strong);
    border-radius: var(--radius-s);
    background: var(--surface);
    font-size: var(--text-xs);
    font-weight: 600;
    white-space: nowrap;
  }
  button:hover {
    background: var(--sunken);
  }
  button[aria-pressed='true'] {
    border-color: var(--accent);
    background: var(--accent-tint);
  }
</style>
