<script lang="ts">
  import type { SceneNode } from '../../../../../shared/scene/model.ts';
  import MeterView from './MeterView.svelte';
  import NoteLine from './NoteLine.svelte';
  import SceneIcon from './SceneIcon.svelte';
  import ValueChip from './ValueChip.svelte';
  import { pictureWords as words } from '../scene/words.ts';

  const { node }: { readonly node: SceneNode } = $props();

  const isSingle = $derived(node.holdings.length === 1 && node.holdings[0]?.values.length === 1);
</script>

<div class={['machine', node.status]} class:focused={node.isFocused} class:bundle={node.ids.length > 1}>
  <div class="head" class:leader={node.isLeader}>
    <span class="name">{node.label}</span>
    {#if node.role !== null}
      <span class="role">
        {#if node.isLeader}<SceneIcon name="leader" />{:else if node.status === 'crashed'}<SceneIcon
            name="refused"
          />{:else if node.status === 'frozen'}<SceneIcon name="frozen" />{/if}{node.role}
      </span>
    {/if}
  </div>
  <div class="body">
    {#if node.isClient && node.notes.length === 0 && node.meter === null}
      <span class="person"><SceneIcon name="client" /></span>
    {/if}
    {#each node.holdings as holding (holding.key)}
      <div class="holding" class:changed={holding.isChanged}>
        {#if holding.label !== null}<span class="key">{holding.label}</span>{/if}
        {#each holding.values as value, i (i)}
          <div class="value">
            <span class:large={isSingle && value.items === null && value.text.length < 8}
              ><ValueChip {value} /></span
            >
            {#if value.tag !== null}<NoteLine note={value.tag} />{/if}
          </div>
        {:else}
          <span class="key">{words.noCopy}</span>
        {/each}
        {#if holding.was !== null}
          <span class="was"
            >{#if isSingle}{words.was(holding.was)}{:else}<s>{holding.was}</s>{/if}</span
          >
        {/if}
      </div>
    {/each}
    {#each node.log as entry, i (i)}
      <div class={['entry', entry.state]}>
        {#if entry.label !== null}<span class="key">{entry.label}</span>{/if}
        <span class="written"><ValueChip value={{ text: entry.text, items: null, isEmpty: false }} /></span>
        {#if entry.state === 'committed'}<SceneIcon name="ok" />{:else}<span>{words.log[entry.state]}</span
          >{/if}
      </div>
    {/each}
    {#if node.notes.length > 0}
      <div class="notes">
        {#each node.notes as note, i (i)}<NoteLine {note} />{/each}
      </div>
    {/if}
    {#if node.meter !== null}<MeterView meter={node.meter} />{/if}
  </div>
</div>

<style>
  .machine {
    display: flex;
    flex-direction: column;
    height: 100%;
    border: 0.1em solid var(--edge);
    border-radius: 0.55em;
    background: var(--surface);
    transition:
      box-shadow var(--move),
      background-color var(--move);
  }
  .bundle {
    box-shadow:
      0.14em -0.14em 0 -0.04em var(--surface),
      0.18em -0.18em 0 0 var(--edge);
  }
  .focused {
    border-color: var(--ink);
    box-shadow: 0 0 0 0.12em var(--ink);
  }
  .crashed,
  .frozen,
  .spare {
    border-style: dashed;
    background: var(--sunken);
  }
  .head {
    display: flex;
    flex-wrap: wrap;
    gap: 0 0.4em;
    align-items: baseline;
    justify-content: center;
    padding: 0.15em 0.3em;
    border-radius: 0.42em 0.42em 0 0;
    transition:
      background-color var(--move),
      color var(--move);
  }
  .name {
    font-size: 1.15em;
    font-weight: 800;
  }
  .role {
    font-weight: 600;
  }
  .leader {
    background-color: var(--ink);
    color: var(--on-ink);
  }
  .crashed .head {
    background-color: var(--fail);
    color: var(--on-ink);
  }
  .frozen .head {
    background-color: var(--pending);
    color: var(--on-ink);
  }
  .body {
    display: flex;
    flex: 1;
    flex-direction: column;
    gap: 0.2em;
    align-items: center;
    justify-content: center;
    padding: 0.25em 0.25em 0.35em;
  }
  .holding,
  .entry {
    display: flex;
    flex-wrap: wrap;
    gap: 0.1em 0.3em;
    align-items: baseline;
    justify-content: center;
    align-self: stretch;
    padding: 0.1em;
    border-radius: 0.35em;
    transition: background-color var(--move);
  }
  .changed {
    background-color: var(--info-tint);
    outline: 0.08em dotted var(--info);
  }
  .notes {
    display: grid;
    gap: var(--note-gap, 0);
  }
  .person {
    margin-right: -0.25em;
    color: var(--ink-faint);
    font-size: 1.8em;
  }
  .large {
    font-size: 1.3em;
  }
  .key {
    color: var(--ink-faint);
  }
  .was {
    color: var(--info);
    font-weight: 600;
  }
  .entry {
    color: var(--ok);
    font-weight: 600;
  }
  .uncommitted {
    outline: 0.08em dashed;
    color: var(--info);
  }
  .rolled-back {
    background-color: var(--fail-tint);
    color: var(--fail);
  }
  .rolled-back .written :global(span) {
    text-decoration: line-through 0.12em;
  }
</style>
