<script lang="ts">
  import { ownClassName, progressText } from '#client/src/features/own-classes/class-text.ts';
  import ContinueButton from '#client/src/features/own-classes/ContinueButton.svelte';
  import ForgetDialog from '#client/src/features/own-classes/keys/ForgetDialog.svelte';
  import { t as ownText } from '#client/src/features/own-classes/messages.ts';
  import { t as common } from '#client/src/text/messages.ts';
  import Button from '#client/src/ui/Button.svelte';
  import { classPath } from '#client/src/ui/router.ts';
  import { t } from './messages.ts';
  import type { TeacherClasses } from './teacher-classes.svelte.ts';

  /** A returning teacher's class, and the one press that continues it. */
  const { classes }: { readonly classes: TeacherClasses } = $props();

  const own = $derived(classes.main);
  let isForgetting = $state(false);
</script>

{#if own !== null}
  <section class="card h-stack h-wrap gap-3" aria-label={t('yourClass')}>
    <div class="about break-anywhere">
      <p class="text-s text-accent text-strong">{t('yourClass')}</p>
      <p class="name text-strong"><bdi>{ownClassName(own)}</bdi></p>
      <p class="text-soft" aria-live="polite">
        {#if own.state === 'found'}
          {progressText(own.progress)}
        {:else if own.state === 'gone'}
          {ownText('gone')}
        {:else}
          {classes.isLoading ? common('loading') : t('unreachable')}
        {/if}
      </p>
    </div>
    <div class="buttons h-stack h-wrap gap-3">
      {#if own.state === 'found'}
        <Button href={classPath(own.progress.id)}>{t('results')}</Button>
        <ContinueButton code={own.code} progress={own.progress} />
      {:else if own.state === 'gone'}
        <Button aria-haspopup="dialog" onclick={() => (isForgetting = true)}>{t('forgetGone')}</Button>
      {:else if !classes.isLoading}
        <Button onclick={() => void classes.load()}>{common('tryAgain')}</Button>
      {/if}
    </div>
  </section>
  {#if isForgetting}
    <ForgetDialog purpose="forget" codes={[own.code]} onclose={() => (isForgetting = false)} />
  {/if}
{/if}

<style>
  section {
    padding-block: var(--space-3);
    border: 2px solid var(--accent);
  }
  .about {
    flex: 100 1 20rem;
  }
  .name {
    font-size: var(--text-xl);
    line-height: 1.25;
  }
  .buttons,
  .buttons > :global(*) {
    flex-grow: 1;
  }
</style>
