<script lang="ts">
  import { untrack } from 'svelte';
  import MarkIcon from '#client/src/diagrams/canvas/MarkIcon.svelte';
  import { announce } from '#client/src/ui/announce.svelte.ts';
  import { t } from './messages.ts';
  import type { StrokeSummary } from './node/own-strokes.ts';

  /** One line on the student's strokes. A `warning` about a tap comes first, and the `hint` fills in before any stroke. */
  type Props = { readonly summary: StrokeSummary | null; readonly hint: string; readonly warning: string };
  const { summary, hint, warning }: Props = $props();

  const text = $derived(warning || (summary === null ? hint : t(`told.${summary.kind}`, summary)));
  /** The seconds of a wait are not news. */
  const news = $derived(
    warning || (summary?.kind === 'sending' ? '' : summary && `${summary.kind} ${summary.count}`),
  );

  $effect(() => {
    if (news) untrack(() => announce(text));
  });
</script>

<p class={warning === '' ? summary?.kind : 'warning'} data-testid="stroke-line">
  {#if warning === '' && summary !== null}
    <MarkIcon
      kind={summary.kind === 'sending' ? 'waiting' : summary.kind === 'contested' ? 'unclear' : summary.kind}
    />
  {/if}
  {text}
</p>

<style>
  p {
    font-size: 1.05em;
    font-weight: 750;
  }
  .yours {
    color: var(--ok);
  }
  .waiting,
  .waited,
  .error {
    color: var(--fail);
  }
  .contested {
    color: var(--info);
  }
  .warning {
    border-radius: var(--radius-s);
    background: var(--info-tint);
    box-shadow: 0 0 0 3px var(--info-tint);
    color: var(--info);
  }
</style>
