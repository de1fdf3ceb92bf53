<script lang="ts">
  import type { CanvasView } from '../../../../../shared/wire/canvas.ts';
  import type { Cues } from '../state/cues.svelte.ts';
  import { roundWords as words } from './words.ts';

  const { cues, canvas }: { readonly cues: Cues; readonly canvas: CanvasView } = $props();
</script>

<label>
  <input
    type="checkbox"
    bind:checked={
      () => canvas.hasBots,
      (hasBots: boolean) => void cues.canvas(hasBots ? 'add-bots' : 'remove-bots', canvas.picture.number)
    }
  />
  {words.bots}
</label>
