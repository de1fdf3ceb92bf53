<script lang="ts">
  import type { ModeProps } from '../modes/mode.ts';
  import { t } from './messages.ts';

  const { clusterConsole }: ModeProps = $props();

  const { canvas, round, cues } = $derived(clusterConsole.classroom);

  function setBots(hasBots: boolean): void {
    const move = hasBots ? 'add-bots' : 'remove-bots';
    if (canvas !== null) void cues.canvas(move, canvas.picture.number);
    else if (round !== null) void cues.round(move, round.number);
  }
</script>

<label>
  <input type="checkbox" bind:checked={() => (canvas ?? round)?.hasBots ?? false, setBots} />
  {t('bots')}
</label>
