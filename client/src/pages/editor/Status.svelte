<script lang="ts">
  import { tick } from 'svelte';
  import Button from '../../ui/Button.svelte';
  import { translationAt } from './problems.ts';
  import { getSession } from './session.svelte.ts';
  import { t } from './messages.ts';

  /** Whether the draft is ready, or what is wrong and where. */
  let { loadTranslateView }: { readonly loadTranslateView: () => Promise<unknown> } = $props();

  const session = getSession();
  const { problem, isPlaying } = $derived(session);

  async function show(): Promise<void> {
    const language = translationAt(problem?.anchor ?? '');
    if (language === null) session.view = 'edit';
    else {
      session.openTranslation(language);
      // The view itself says so if it does not arrive.
      await loadTranslateView().catch(() => undefined);
    }
    await tick();
    const place = document.querySelector('[data-problem]');
    const folded = place?.querySelector(':scope > details');
    if (folded instanceof HTMLDetailsElement) folded.open = true;
    await tick();
    place?.scrollIntoView({ block: 'center' });
    place?.querySelector<HTMLElement>('input, select, textarea, summary')?.focus({ preventScroll: true });
  }
</script>

<div class={['status h-stack h-wrap', problem !== null ? 'wrong' : isPlaying ? 'playing' : 'ready']}>
  <p role="status" aria-busy={isPlaying}>
    <b>{isPlaying ? t('check.playing') : problem === null ? t('check.ready') : t('check.notReady')}</b>
    {#if problem !== null}{problem.where}: {problem.text}{/if}
  </p>
  {#if problem?.anchor != null}<Button size="s" onclick={() => void show()}>{t('check.show')}</Button>{/if}
</div>

<style>
  .status {
    padding: var(--space-2) var(--space-3);
    border-left: 4px solid var(--pending);
    border-radius: var(--radius-s);
    background: var(--pending-tint);
    font-size: var(--text-s);
  }
  .ready {
    border-color: var(--ok);
    background: var(--ok-tint);
  }
  .wrong {
    border-color: var(--fail);
    background: var(--fail-tint);
  }
  p {
    flex: 1 1 10rem;
    overflow-wrap: anywhere;
  }
</style>
