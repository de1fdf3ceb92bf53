<script lang="ts">
  import MarkIcon from '../../../diagrams/canvas/MarkIcon.svelte';
  import type { Status } from '../../../diagrams/canvas/marks.ts';
  import { paintWords as words } from './words.ts';

  /** The student's strokes in words, which also explain the marks. */
  type Props = {
    readonly rows: readonly { readonly status: Status; readonly count: number; readonly reason: string }[];
  };
  const { rows }: Props = $props();
</script>

{#each rows as { status, count, reason } (status)}
  <p><b class={status}><MarkIcon kind={status} /> {count} {words.status[status]}.</b> {reason}</p>
{/each}

<style>
  p {
    line-height: 1.3;
  }
  .yours,
  .kept {
    color: var(--ok);
  }
  .lost,
  .error,
  .conflicting {
    color: var(--fail);
  }
</style>
