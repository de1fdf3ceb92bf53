<script lang="ts">
  import { formatList } from '#shared/text/lists.ts';
  import { t as common } from '#client/src/text/messages.ts';
  import Button from '#client/src/ui/Button.svelte';
  import { t } from './messages.ts';
  import type { OpenedRecording } from './run/open.ts';
  import { problemText } from './run/problem-text.ts';

  /** What is wrong with a recording, if anything. */
  type Props = { readonly opened: OpenedRecording; readonly onretry: () => void };
  const { opened, onretry }: Props = $props();

  const problem = $derived(problemText(opened));
  const { repairs = [] } = $derived(opened);
</script>

{#if problem !== null}
  <div class="tint-fail text-fail text-s h-stack">
    <p class="break-anywhere" role="alert">{problem}</p>
    {#if opened.problem?.kind === 'unreachable'}
      <Button size="s" onclick={onretry}>{common('tryAgain')}</Button>
    {/if}
  </div>
{/if}
{#if repairs.length > 0}
  <div class="text-s text-soft">
    {t('repaired', { repairs: formatList(repairs) })}
  </div>
{/if}

<style>
  div {
    justify-content: space-between;
    padding: var(--space-1) var(--space-4);
  }
</style>
