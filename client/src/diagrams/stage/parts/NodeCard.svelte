<script lang="ts">
  import type { SceneNode } from '#shared/scene/model.ts';
  import MeterView from './MeterView.svelte';
  import NoteLine from './NoteLine.svelte';
  import SceneIcon from './SceneIcon.svelte';
  import ValueChip from './ValueChip.svelte';
  import { partWords as words } from './words.ts';

  /** Takes its natural size, or fills a larger parent. `--edge` colours its outline. */
  type Props = {
    readonly node: SceneNode;
    /** It has no part in the picture's claim. */
    readonly isMuted?: boolean;
    readonly showsOldValues?: boolean;
  };
  const { node, isMuted = false, showsOldValues = false }: Props = $props();

  /** Characters. */
  const STRIP_MAX = 15;

  const holdings = $derived(node.holdings.filter(({ values }) => values.length > 0));
  /** Numbered cells stand side by side if they fit. */
  const isStrip = $derived(
    node.log.every(({ label, text }) => label === null && text.length * node.log.length <= STRIP_MAX),
  );
  const isBlank = $derived(
    holdings.length + node.log.length + node.notes.length === 0 && node.meter === null,
  );
  const hasSeats = $derived(node.notes.filter(({ badge }) => badge?.shape === 'seat').length > 1);
</script>

<div
  class={[
    'machine',
    node.status,
    {
      client: node.isClient,
      focused: node.isFocused,
      muted: isMuted,
      plain: isBlank && node.holdings.length === 0 && node.term === undefined && !node.isLeader,
      bundle: node.ids.length > 1,
    },
  ]}
>
  {#if node.isClient}<span class="person"><SceneIcon name="client" /></span>{/if}
  <div class="head" class:leader={node.isLeader}>
    <span>
      <span class="name" translate={node.ids.length > 1 ? 'yes' : 'no'}>{node.label}</span>
      {#if node.role !== null}
        <span class="role"
          >{#if node.status === 'crashed'}<SceneIcon
              name="refused"
            />{:else if node.status === 'frozen'}<SceneIcon name="frozen" />{/if}{node.role}</span
        >
      {/if}
    </span>
  </div>
  <div class="body">
    {#each holdings as { key, label, store, values, pending, removed, hint, isChanged, was }, at (key)}
      {#if store !== undefined && store !== holdings[at - 1]?.store}<div class="store">{store}</div>{/if}
      <div
        class="row"
        class:changed={isChanged}
        class:iconless={pending !== undefined}
        class:ledger={holdings.length > 1 && label !== null && store === undefined}
      >
        {#if label !== null && values[0]?.thing !== 'cart' && values[0]?.thing !== 'chat'}<span class="key"
            >{label}</span
          >{/if}
        {#each values as value, i (i)}
          <div class="value" class:inline={value.tag?.badge?.text === ''}>
            <ValueChip {value} />
            {#if value.tag !== null}<NoteLine note={value.tag} />{/if}
          </div>
        {/each}
        {#if pending !== undefined}<ValueChip value={pending} />{/if}
        {#each removed ?? [] as item (item)}<s class="key">{item}</s>{/each}
      </div>
      {#if showsOldValues && was !== null && pending === undefined}<span class="key">{words.was(was)}</span
        >{/if}
      {#if hint?.tag}<div class="row hint iconless">
          <ValueChip value={hint} /><NoteLine note={hint.tag} />
        </div>{/if}
    {/each}
    {#if isBlank && node.holdings.length > 0}<span class="key">{words.noCopy}</span>{/if}
    {#if node.log.length > 0}
      <div class="row log" class:column={!isStrip}>
        {#each node.log as { label, text, state, index }, i (i)}
          <div class={isStrip ? 'value' : 'row iconless'}>
            <span class="key"
              >{#if state === 'rolled-back'}<SceneIcon name="refused" />{:else}{words.logCell(index)}{/if}
              {label}</span
            >
            <ValueChip value={{ text, state, items: null, isEmpty: false }} />
          </div>
        {/each}
      </div>
    {/if}
    {#if node.term !== undefined}<b>{words.term(node.term)}</b>{/if}
    {#if node.notes.length > 0}
      <div class={hasSeats ? 'seats' : 'value'}>
        {#each node.notes as note, i (i)}<NoteLine {note} />{/each}
      </div>
    {/if}
    {#if node.meter !== null}<MeterView meter={node.meter} />{/if}
  </div>
</div>

<style>
  .machine,
  .body,
  .value {
    display: flex;
    flex-direction: column;
    align-items: center;
  }
  .machine {
    min-width: 5.5em;
    min-height: 100%;
    border: 0.08em solid var(--edge, var(--line-strong));
    border-radius: 0.55em;
    background: var(--surface);
    color: var(--ink);
    line-height: 1.15;
    text-align: center;
  }
  .bundle {
    box-shadow:
      0.14em -0.14em 0 -0.04em var(--surface),
      0.18em -0.18em 0 0 var(--line-strong);
  }
  .crashed,
  .frozen,
  .spare {
    border-style: dashed;
    background: var(--sunken);
  }
  .focused {
    border: 0.08em solid var(--accent);
    box-shadow: 0 0 0 0.14em var(--accent);
  }
  /* Its text keeps its contrast: an unchanged value can be evidence too. */
  .muted {
    border-color: var(--line);
    background: none;
    color: var(--ink-faint);
  }
  /* With nothing to hold, the name fills the card. */
  .plain:not(.client) {
    justify-content: center;
    padding-block: 0.6em;
  }
  .plain .body {
    display: none;
  }
  .crashed .row {
    opacity: 0.75;
  }
  .crashed .role {
    color: var(--fail);
  }
  .frozen .role,
  .frozen .person {
    color: var(--pending);
  }
  .client {
    justify-content: center;
    border-color: transparent;
    background: none;
    box-shadow: none;
  }
  .person {
    margin-right: -0.25em;
    font-size: var(--type-2xl);
    line-height: 1;
  }
  .person :global(svg) {
    fill: currentColor;
    stroke-width: 0;
  }
  .head {
    align-self: stretch;
    padding: 0.12em 0.35em;
    border-radius: 0.45em 0.45em 0 0;
    font-weight: 600;
  }
  .head > span,
  .body {
    width: max-content;
    max-width: 10.4em;
  }
  .head > span {
    display: inline-block;
    overflow-wrap: anywhere;
  }
  .name {
    font-weight: 800;
  }
  .role {
    white-space: nowrap;
  }
  .leader {
    background: var(--ink);
    color: var(--on-ink);
  }
  .body {
    flex: 1 0 auto;
    gap: 0.1em;
    justify-content: center;
    min-height: 2em;
    padding: 0.15em 0.2em 0.25em;
  }
  .client .body {
    flex: none;
    min-height: 0;
    padding-block: 0;
  }
  .row {
    display: flex;
    flex-wrap: wrap;
    gap: 0.12em 0.2em;
    align-items: center;
    justify-content: center;
    border-radius: 0.35em;
  }
  .changed {
    box-shadow: 0 0 0 0.15em var(--accent-tint);
    background: var(--accent-tint);
  }
  .ledger,
  .store {
    align-self: stretch;
  }
  .ledger > .key:first-child {
    margin-right: auto;
  }
  .inline {
    flex-direction: row;
    gap: 0.1em;
    margin-right: -0.2em;
  }
  .key,
  .store {
    color: var(--ink-faint);
    overflow-wrap: anywhere;
  }
  .store {
    border-top: 0.06em solid var(--line-strong);
  }
  .hint {
    padding-top: 0.12em;
    border-top: 0.06em solid var(--line);
    border-radius: 0;
  }
  .log {
    column-gap: 0.08em;
    align-items: end;
  }
  .log :global(.chip) {
    border-radius: 0;
  }
  .column {
    flex-direction: column;
  }
  .seats {
    display: grid;
    grid-template-columns: auto auto;
    gap: 0.15em;
  }
  /* A second value needs the room of the icons. */
  .iconless :global(.chip > svg) {
    display: none;
  }
</style>
