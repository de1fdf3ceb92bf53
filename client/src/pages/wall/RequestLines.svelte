<script lang="ts">
  import type { NodeId } from '../../../../shared/sim/operation.ts';
  import OutcomeMark from '../../ui/OutcomeMark.svelte';
  import Live from './Live.svelte';
  import type { RequestLine } from './request-lines.ts';
  import { wallWords as words } from './words.ts';

  /** Who sent which request, and how it ended or how long it has waited. */
  type Props = { readonly lines: readonly RequestLine[]; readonly names: Readonly<Record<NodeId, string>> };
  let { lines, names }: Props = $props();
</script>

<ul aria-label={words.latestRequests} translate="no">
  {#each lines as { node, label, mark, outcome, seconds } (node)}
    <li class={mark}>
      <b>{names[node] ?? node}</b>
      <span class="what">{label}</span>
      <span class="end">
        {#if mark !== 'replaced'}<OutcomeMark outcome={mark} size="0.95em" />{/if}
        <Live text={outcome} />{#if seconds !== null}<span class="tabular">{words.wholeSeconds(seconds)}</span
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
    max-width: 15em;
    overflow: hidden;
    font-weight: 750;
  }
  .replaced .end {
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
