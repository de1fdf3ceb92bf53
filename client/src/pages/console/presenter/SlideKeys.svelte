<script lang="ts">
  import { onRelayedMove } from '../../../features/slides/clicker.ts';
  import { enterFullScreenOnF5 } from '../../../ui/full-screen.ts';
  import { isSolo } from '../../../ui/site.ts';
  import type { ConsoleClassroom } from '../state/console-classroom.svelte.ts';
  import { dismissDialogs, isFocusFromClick, pressSlideKey } from './slide-keys.ts';

  /** A lesson's keys, whether they are pressed in this window or on the wall. */
  let { classroom }: { readonly classroom: ConsoleClassroom } = $props();

  function onkeydown(event: KeyboardEvent): void {
    pressSlideKey(event, classroom.lessonControls, classroom.shownView === 'controls');
    if (!isSolo) enterFullScreenOnF5(event);
  }

  /** The clicker comes before a control that was only clicked, and after one that is used by keyboard. */
  function onkeydowncapture(event: KeyboardEvent): void {
    if (!isFocusFromClick()) return;
    onkeydown(event);
    if (event.defaultPrevented) event.stopPropagation();
  }

  $effect(() =>
    onRelayedMove(classroom.code, (move) => {
      if (dismissDialogs()) classroom.lessonControls[move]();
    }),
  );
</script>

<svelte:window {onkeydown} {onkeydowncapture} />
