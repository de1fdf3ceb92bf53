<script lang="ts">
  import type { ModeProps } from '../modes/mode.ts';
  import { t } from './messages.ts';

  const { clusterConsole }: ModeProps = $props();

  const { canvas, cues } = $derived(clusterConsole.classroom);
</script>

{#if canvas !== null}
  <label>
    <input
      type="checkbox"
      bind:checked={
        () => canvas.hasBots,
        (hasBots: boolean) => void cues.canvas(hasBots ? 'add-bots' : 'remove-bots', canvas.picture.number)
      }
    />
    {t('bots')}
  </label>
{/if}
