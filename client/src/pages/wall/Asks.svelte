<script lang="ts">
  import type { NodeId } from '../../../../shared/sim/operation.ts';
  import OutcomeMark from '../../ui/OutcomeMark.svelte';
  import { askWords as words } from './ask-words.ts';
  import type { Ask } from './asks.ts';
  import Live from './Live.svelte';

  /** Who asked what, and how it ended or how long it waits. */
  type Props = { readonly asks: readonly Ask[]; readonly names: Readonly<Record<NodeId, string>> };
  let { asks, names }: Props = $props();
</script>

<ul aria-label={words.title} translate="no">
  {#each asks as ask (ask.node)}
    <li class={ask.end}>
      <b>{names[ask.node] ?? ask.node}</b>
      <span class="what">{ask.what}</span>
      <span class="end">
        {#if ask.end !== 'gone'}<OutcomeMark outcome={ask.end} size="0.95em" />{/if}
        <Live text={ask.word} />{#if ask.seconds !== null}<span class="tabular"
            >{words.seconds(ask.seconds)}</span
          >{/if}
      </span>
    </li>
  {/each}
</ul>

<style>
  ul {
    display: grid;
    flex: none;
    gap: 0.6vh;
    font-size: var(--wall-text);
    line-height: 1.2;
  }
  li {
    display: flex;
    align-items: baseline;
    gap: 0.5em;
    min-width: 0;
    padding: 0.5vh 1.2vh;
    border-radius: 1vh;
    background: var(--ground);
    white-space: nowrap;
  }
  b,
  .what {
    overflow: hidden;
    text-overflow: ellipsis;
  }
  b {
    flex: none;
    max-width: 9em;
  }
  .what {
    flex: 1 1 0;
    min-width: 0;
  }
  .end {
    display: inline-flex;
    flex: none;
    align-items: center;
    gap: 0.3em;
    max-width: 12em;
    overflow: hidden;
    font-weight: 750;
  }
  .gone .end {
    color: var(--ink-soft);
  }
  .ok .end {
    color: var(--ok);
  }
  .fail .end,
  .lost .end {
    color: var(--fail);
  }
  .info .end {
    color: var(--info);
  }
  .open .end {
    color: var(--pending);
  }
</style>
