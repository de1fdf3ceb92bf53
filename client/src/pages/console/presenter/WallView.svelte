<script lang="ts">
  import { formatRoomCode } from '../../../../../shared/classroom/room-code.ts';
  import type { Slide } from '../../../../../shared/teaching/slide.ts';
  import SlideView from '../../../features/slides/SlideView.svelte';
  import type { ConsoleClassroom } from '../state/console-classroom.svelte.ts';

  /** What the wall shows, and no more. It fills its box. */
  type Props = { readonly classroom: ConsoleClassroom; readonly slide: Slide; readonly joinUrl: string };
  let { classroom, slide, joinUrl }: Props = $props();
</script>

<SlideView
  {slide}
  code={formatRoomCode(classroom.code)}
  {joinUrl}
  poll={classroom.foreground === 'poll' ? classroom.poll : null}
/>
