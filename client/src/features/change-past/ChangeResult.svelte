<script lang="ts">
  import { recordingText } from '#shared/recording/recording-text.ts';
  import type { Recording } from '#shared/recording/recording.ts';
  import { isCanvas } from '#shared/workloads/canvas.ts';
  import Button from '#client/src/ui/Button.svelte';
  import { saveText } from '#client/src/ui/download.ts';
  import SpokenText from '#client/src/ui/SpokenText.svelte';
  import { policyName } from '../boards/canvas/comparison/comparison-text.ts';
  import Frame from '../frame/Frame.svelte';
  import type { FrameHeadlineText } from '../frame/frame-headline.ts';
  import { headlineOf, rowsOf, systemName } from './change-text.ts';
  import type { ChangedRun } from './changed-run.svelte.ts';
  import ChoiceMenu, { type Menu } from './ChoiceMenu.svelte';
  import { t } from './messages.ts';
  import { switchTo, systemsFor } from './other-systems.ts';
  import RunCard from './RunCard.svelte';

  /** A changed run beside the original, or how far its simulation has got, or why there is none. */
  type Props = {
    readonly changed: ChangedRun;
    readonly hiddenPictures: readonly number[];
    /** False in a saved image. */
    readonly hasControls?: boolean;
    readonly onwatch: () => void;
  };
  const { changed, hiddenPictures, hasControls = true, onwatch }: Props = $props();

  let menu = $state.raw<Menu | null>(null);

  const { result, problem, progress } = $derived(changed);
  const { header } = $derived(changed.source.recording);
  const headline = $derived.by((): FrameHeadlineText => {
    if (result !== null) return headlineOf(result);
    return { text: problem === null ? t('simulating') : t('noResult') };
  });

  function openSystems(): void {
    const current = result?.changed.system.id;
    // The class knows some systems from its rounds, so those come first.
    const rank = (id: string): number => (policyName(id) === null ? 1 : 0);
    const choices = systemsFor(header)
      .filter(({ id }) => id !== current)
      .sort((a, b) => rank(a.id) - rank(b.id))
      .map((system) => ({
        label: systemName(system, isCanvas(header)),
        choose: () => switchSystem(system.id),
      }));
    menu = { title: t('otherSystem'), choices };
  }

  function switchSystem(system: string): void {
    const others = changed.edits.filter(({ kind }) => kind !== 'system');
    changed.set(system === header.system ? others : [...others, switchTo(header, system, 0)]);
  }

  function save(recording: Recording): void {
    saveText(`${header.id}-what-if.jsonl`, 'application/x-ndjson', recordingText(recording));
  }
</script>

<Frame where={[t('whatIf'), t(isCanvas(header) ? 'sameStrokes' : 'sameRequests')]} {headline}>
  <div class={['screen', { hasResult: result !== null, hasControls }]}>
    {#if result !== null}
      {const common = $derived({ span: result.span, figures: rowsOf(result), hiddenPictures })}
      <RunCard title={t('original')} run={result.original} {...common} />
      <RunCard title={t('changed')} run={result.changed} {...common} />
    {:else if problem !== null}
      <p class="callout tint-fail" role="alert">{problem}</p>
    {:else}
      <progress aria-label={t('simulating')} value={progress ?? 0}></progress>
    {/if}
    {#if hasControls}
      <div class="actions">
        {#if result !== null}
          {const { recording } = $derived(result)}
          {#if recording !== null}<Button tone="primary" onclick={onwatch}>{t('watch')}</Button>{/if}
          <Button onclick={openSystems}>{t('otherSystem')}</Button>
          {#if recording !== null}<Button onclick={() => save(recording)}>{t('save')}</Button>{/if}
        {:else if problem === null}
          <Button onclick={() => changed.stop()}>{t('stop')}</Button>
        {:else if changed.canRetry}
          <Button tone="primary" onclick={() => changed.set(changed.edits)}>{t('retry')}</Button>
        {/if}
        <Button onclick={({ detail }) => detail <= 1 && changed.undo()}>{t('undo')}</Button>
      </div>
      <ChoiceMenu bind:menu />
      <SpokenText sentences={[headline.text, headline.term, headline.detail]} />
    {/if}
  </div>
</Frame>

<style>
  .screen {
    display: grid;
    place-content: center;
    justify-items: center;
    gap: 0.6em;
  }
  .hasResult {
    grid-template: minmax(0, 1fr) / repeat(2, minmax(0, 1fr)) auto;
    place-content: stretch;
    justify-items: stretch;
  }
  .hasResult:not(.hasControls) {
    grid-template-columns: repeat(2, minmax(0, 1fr));
  }
  p {
    max-width: 32em;
    font-size: max(1em, 1rem);
  }
  progress {
    width: min(24em, 80vw);
    accent-color: var(--accent);
  }
  .actions {
    display: flex;
    gap: var(--space-2);
  }
  .hasResult .actions {
    flex-direction: column;
  }
  @media (orientation: portrait), (max-height: 30rem) {
    .actions {
      --target: 2.75rem;
      --text-m: 0.875rem;
      --space-4: 0.4rem;
      gap: var(--space-1);
    }
  }
  @media (orientation: portrait) {
    .hasResult {
      grid-template: repeat(2, minmax(0, 1fr)) auto / minmax(0, 1fr);
    }
    .hasResult .actions {
      display: grid;
      grid-auto-flow: column;
    }
  }
</style>
