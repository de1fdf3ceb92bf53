<script lang="ts">
  import type { ModeProps } from '../modes/mode.ts';
  import { t } from './messages.ts';
  import { sendMove } from './send-move.ts';

  const { clusterConsole }: ModeProps = $props();

  const { classroom } = $derived(clusterConsole);

  function setBots(hasBots: boolean): void {
    void sendMove(classroom, hasBots ? 'add-bots' : 'remove-bots');
  }
</script>

<label>
  <input type="checkbox" bind:checked={() => classroom.progress?.hasBots ?? false, setBots} />
  {t('bots')}
</label>
