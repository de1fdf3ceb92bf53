<script lang="ts">
  import type { Judging } from './judging.svelte.ts';
  import type { Script } from './judged-run.ts';
  import { judgeWords as words } from './words.ts';
  import Button from '../../ui/Button.svelte';
  import SystemTable from './SystemTable.svelte';

  /** The same class under every system. */
  type Props = { readonly judging: Judging; readonly script: Script };
  let { judging, script }: Props = $props();
</script>

<div class="form">
  <p>{words.compareText}</p>
  <div class="buttons">
    <Button tone="primary" disabled={judging.work !== null} onclick={() => judging.compare(script)}>
      {words.compare}
    </Button>
    {#if judging.work !== null}
      <Button tone="quiet" onclick={() => judging.stop()}>{words.stop}</Button>
    {/if}
  </div>
  {#if judging.work !== null && judging.work.kind !== 'live'}
    <p class="note">{words.working(Math.floor(judging.work.share * 100))}</p>
  {/if}
  {#if judging.rows.length > 0}
    {#if judging.rows.some((row) => row.error === null && row.bots !== null)}
      <p class="note">{words.compareBots}</p>
    {/if}
    <SystemTable rows={judging.rows} />
    <p class="note">{words.available}</p>
  {/if}
</div>

<style>
  .form {
    display: grid;
    grid-template-columns: minmax(0, 1fr);
    gap: var(--space-3);
    font-size: var(--text-s);
  }
  .buttons {
    display: flex;
    flex-wrap: wrap;
    gap: var(--space-2);
  }
  .note {
    color: var(--ink-soft);
  }
</style>
