<script lang="ts">
  import type { Slide } from '#shared/teaching/slide.ts';
  import { progressOf } from '../../../../features/slides/content.ts';
  import { narrate } from '../../../../ui/narration.ts';
  import { isScormPackage } from '../../../../ui/site.ts';
  import { homeworkWords } from '../../homework/words.ts';
  import { nameOf, type Playthrough } from '../playthrough.svelte.ts';
  import { playerWords as t } from '../words.ts';

  const { play, slide }: { readonly play: Playthrough; readonly slide: Slide } = $props();

  const nodes = $derived((play.voter.seat.nodeView?.peers.length ?? 0) + 1);
</script>

<div class="cover v-stack gap-4 text-soft" {@attach narrate}>
  <h2 dir="auto">{slide.lesson.title}</h2>
  <div class="card">
    <p class="seat" dir="auto">{t.youAre(nameOf(play.voter))}</p>
    <p>{t.company(nodes, play.seats.length)}</p>
  </div>
  <p>{t.pace(progressOf(slide).steps)}</p>
  {#if isScormPackage}<p class="text-s">{homeworkWords.overview.resuming}</p>{/if}
</div>

<style>
  .cover {
    flex: 1;
    align-content: center;
    text-align: center;
  }
  .cover h2 {
    color: var(--ink);
    font-size: var(--type-3xl);
    font-weight: 800;
    text-wrap: balance;
  }
  .seat {
    color: var(--accent);
    font-size: var(--type-xl);
    font-weight: 800;
  }
</style>
