<script lang="ts">
  import type { ConsoleClassroom } from '../../state/console-classroom.svelte.ts';
  import { t } from './messages.ts';

  /** Stops all motion on the wall, for the rest of the class. */
  const { classroom }: { readonly classroom: ConsoleClassroom } = $props();
</script>

<label class="h-stack text-s">
  <input
    type="checkbox"
    bind:checked={() => classroom.skipsMotion, (skipped: boolean) => void classroom.cues.motion(skipped)}
  />
  {t('skipMotion')}
</label>
