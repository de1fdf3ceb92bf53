<script lang="ts">
  import { onDestroy, untrack } from 'svelte';
  import { t as common } from '../../text/messages.ts';
  import Button from '../../ui/Button.svelte';
  import Problem from './Problem.svelte';
  import type { HomeworkHooks } from './homework-hooks.ts';
  import Player from './player/Player.svelte';
  import { SoloClass, type ClassSpec } from './solo-class.svelte.ts';
  import { soloWords as t } from './words.ts';

  /** Starts or resumes a class in this tab, and shows it or says why not. */
  type Props = { readonly spec: ClassSpec; readonly homework?: HomeworkHooks | null };
  let { spec, homework = null }: Props = $props();

  const solo = new SoloClass(untrack(() => spec));
  /** It brings the console's code, which a single player does not need. */
  const room = untrack(() => spec.isSinglePlayer) ? null : import('./Room.svelte').catch(() => null);
  const { state } = $derived(solo);
  onDestroy(() => solo.close());

  /** A resumed class keeps the lesson that it began with, so only the class knows the version. */
  function withVersion(hooks: HomeworkHooks, version: string | null): HomeworkHooks {
    return version === null
      ? hooks
      : { ...hooks, onresult: (result) => hooks.onresult({ ...result, version }) };
  }
</script>

{#if state.kind === 'running'}
  {#key state}
    {#if room === null}
      <Player
        keys={state.keys}
        storage={solo.storage}
        homework={homework && withVersion(homework, state.lessonVersion)}
        onstartover={() => solo.startOver()}
      />
    {:else}
      {#await room then loaded}
        {#if loaded === null}
          <Problem title={t.problem.failed} text={common('loadFailed')} />
        {:else}
          <loaded.default
            keys={state.keys}
            post={state.post}
            storage={solo.storage}
            onstartover={() => solo.startOver()}
          />
        {/if}
      {/await}
    {/if}
  {/key}
{:else if state.kind === 'elsewhere'}
  <Problem title={t.problem.elsewhere} text={t.problem.elsewhereText}>
    <Button tone="primary" wide onclick={() => solo.useHere()}>{t.problem.useHere}</Button>
  </Problem>
{:else if state.kind === 'refused'}
  <Problem title={t.problem.refused} text={t.problem.refusedText(state.message)} />
{:else if state.kind === 'failed'}
  <Problem title={t.problem.failed} text={t.problem.failedText}>
    <Button tone="primary" wide onclick={() => location.reload()}>{t.problem.reload}</Button>
    <Button wide onclick={() => solo.startOver()}>{t.startOver}</Button>
  </Problem>
{:else}
  <p role="status">{t.starting}</p>
{/if}

<style>
  p {
    padding: var(--space-8) var(--space-4);
    color: var(--ink-faint);
    text-align: center;
  }
</style>
