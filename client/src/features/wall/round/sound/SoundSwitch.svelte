<script lang="ts">
  import Volume2 from '@lucide/svelte/icons/volume-2';
  import VolumeX from '@lucide/svelte/icons/volume-x';
  import { wallKeyOf } from '../../state/wall-key.ts';
  import { t } from '../messages.ts';
  import { SOUND_KEY, sounds } from './sounds.svelte.ts';

  function onkeydown(event: KeyboardEvent): void {
    if (wallKeyOf(event) === SOUND_KEY) sounds.toggle();
  }
</script>

<svelte:window {onkeydown} />

<button
  class="centered text-faint"
  type="button"
  aria-label={t('sound')}
  aria-pressed={sounds.isOn}
  aria-keyshortcuts={SOUND_KEY}
  title={t(sounds.isOn ? 'soundHint.on' : 'soundHint.off')}
  onclick={() => sounds.toggle()}
>
  {#if sounds.isOn}<Volume2 size="0.8em" />{:else}<VolumeX size="0.8em" />{/if}
  <kbd translate="no">{SOUND_KEY.toUpperCase()}</kbd>
</button>

<style>
  button {
    /* Above the button that covers an enlarged cluster. */
    position: relative;
    z-index: 2;
    gap: 0.15em;
    place-content: center;
    width: 100%;
    height: 3.5em;
    padding: 0;
    border: 0;
    border-radius: 0.3em;
    background: none;
  }
  [aria-pressed='true'] {
    background: var(--accent-tint);
    color: var(--accent);
  }
  kbd {
    padding-inline: 0.35em;
    border: 1px solid;
    border-radius: 0.25em;
    font-size: 0.55em;
  }
</style>
