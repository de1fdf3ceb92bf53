<script lang="ts">
  import type { QuestionView } from '#client/src/text/questions.ts';
  import PollView from '../../slides/PollView.svelte';
  import type { WallMode, WallModeProps } from '../modes/mode.ts';
  import Inset from './Inset.svelte';

  /** A question of the teacher's own, beside whatever the wall would show without it. */
  type Props = WallModeProps & { readonly poll: QuestionView; readonly mode: WallMode };
  const { wall, join, poll, mode }: Props = $props();
</script>

<PollView {poll} {join} isPage>
  {#snippet picture()}
    <Inset><mode.Screen {wall} {join} /></Inset>
  {/snippet}
</PollView>
