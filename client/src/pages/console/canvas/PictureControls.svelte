<script lang="ts">
  import { isRevealed } from '../../../../../shared/canvas/round.ts';
  import type { CanvasCue, CanvasView } from '../../../../../shared/wire/canvas.ts';
  import Button from '../../../ui/Button.svelte';
  import ConfirmButton from '../../../ui/ConfirmButton.svelte';
  import type { Cues } from '../state/cues.svelte.ts';
  import { t } from './messages.ts';

  /** Hides or clears the picture. Clearing asks first where it would cost the class a round. */
  const { canvas, cues }: { readonly canvas: CanvasView; readonly cues: Cues } = $props();

  const { phase, picture, isHidden, skipsMotion = false } = $derived(canvas);
  const isRoundAtStake = $derived(phase === 'paint' || phase === 'catch-up' || isRevealed(phase));

  function send(move: CanvasCue['move'], event?: MouseEvent): void {
    if ((event?.detail ?? 0) <= 1) void cues.canvas(move, picture.number);
  }
</script>

<div role="group" aria-label={t('picture')}>
  <Button size="s" onclick={(event) => send(isHidden ? 'show' : 'hide', event)}
    >{isHidden ? t('show') : t('hide')}</Button
  >
  {#if isRoundAtStake}
    <ConfirmButton
      size="s"
      words={{
        open: t('clear'),
        title: t('clear.title'),
        text: t('clear.text'),
        cancel: t('clear.cancel'),
        confirm: t('clear.confirm'),
      }}
      onconfirm={() => send('clear')}
    />
  {:else if phase !== 'predict'}
    <Button size="s" onclick={(event) => send('clear', event)}>{t('clear')}</Button>
  {/if}
  <label>
    <input
      type="checkbox"
      bind:checked={() => skipsMotion, (skips: boolean) => send(skips ? 'skip-motion' : 'play-motion')}
    />
    {t('skipMotion')}
  </label>
</div>

<style>
  div {
    display: flex;
    flex-wrap: wrap;
    gap: var(--space-2);
  }
  label {
    display: flex;
    flex-basis: 100%;
    align-items: center;
    gap: var(--space-2);
    font-size: var(--text-s);
  }
</style>
