<script lang="ts">
  import type { Snippet } from 'svelte';
  import { teachLink } from '../../../features/lesson-picker/links.ts';
  import { t as common } from '../../../text/messages.ts';
  import Button from '../../../ui/Button.svelte';
  import Sentence from '../../../ui/Sentence.svelte';
  import { guardTaps } from '../../../ui/tap-guard.ts';
  import { t as soloText } from '../messages.ts';
  import { isPlayersTurn } from './guide.ts';
  import type { LiveClassDriver } from './live-class-driver.svelte.ts';
  import { t } from './messages.ts';

  /** One prompt and the large button, in place of a teacher. */
  type Props = {
    readonly driver: LiveClassDriver;
    /** Null outside homework. */
    readonly onresults: (() => void) | null;
    /** A further control. */
    readonly children: Snippet;
  };
  const { driver, onresults, children }: Props = $props();

  const prompt = $derived(driver.step?.prompt);
  const action = $derived(driver.step?.action?.kind);
  const label = $derived.by(() => {
    if (action === undefined) return t(isPlayersTurn(prompt) ? 'yourTurn' : 'wait');
    return driver.hasFailed ? common('tryAgain') : t(`action.${action}`);
  });
</script>

<section class="h-stack gap-4 tint-accent text-l" aria-label={t('guide')}>
  <p role="status">
    {#if driver.hasEnded}
      {t('prompt.ended')}
    {:else if prompt === 'welcome'}
      <Sentence
        parts={t.parts('prompt.welcome', {
          node: driver.node ?? '',
          nodes: driver.cluster?.nodes.length ?? 0,
        })}
      />
    {:else if prompt !== undefined}
      <Sentence parts={t.parts(`prompt.${prompt}`)} />
    {/if}
  </p>
  <div class="buttons">
    {@render children()}
    <div class="main" use:guardTaps={prompt}>
      {#if prompt !== 'finished'}
        <Button
          tone={action === undefined ? 'plain' : 'primary'}
          wide
          aria-disabled={action === undefined}
          onclick={() => void driver.advance()}>{label}</Button
        >
      {:else if onresults === null}
        <Button tone="primary" wide href={teachLink()}>{t('teach')}</Button>
      {:else}
        <Button tone="primary" wide onclick={onresults}>{soloText('myResults')}</Button>
      {/if}
    </div>
  </div>
</section>

<style>
  section {
    min-height: 5.5rem;
    padding: var(--space-2) var(--space-4);
    border: 2px solid var(--accent);
    border-radius: var(--radius-l);
    line-height: 1.3;
  }
  p {
    flex: 1;
  }
  .buttons {
    display: flex;
    flex: 0 0 16rem;
    gap: var(--space-2);
    font-size: var(--text-m);
  }
  .main {
    flex: 1;
    min-width: 0;
  }
  @media (max-width: 50rem), (max-height: 30rem) {
    section {
      flex-direction: column;
      align-items: stretch;
      gap: var(--space-1);
      padding: var(--space-1) var(--space-2) max(var(--space-1), env(safe-area-inset-bottom));
      border-width: 2px 0 0;
      border-radius: 0;
      font-size: var(--text-s);
      line-height: 1.25;
    }
    /* The phone above must not move under a finger when the prompt changes. */
    p {
      display: block;
      align-content: center;
      min-height: 3lh;
    }
    .buttons {
      flex: none;
      flex-wrap: wrap;
    }
    .main {
      flex-basis: 11rem;
    }
  }
</style>
