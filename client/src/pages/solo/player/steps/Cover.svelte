<script lang="ts">
  import type { Snippet } from 'svelte';
  import type { Slide } from '#shared/teaching/slide.ts';
  import { progressOf } from '../../../../features/slides/content.ts';
  import { narrate } from '../../../../ui/narration.ts';
  import { isScormPackage } from '../../../../ui/site.ts';
  import { t as homeworkText } from '../../homework/messages.ts';
  import { nameOf, type Playthrough } from '../playthrough.svelte.ts';
  import { t } from '../messages.ts';

  type Props = { readonly play: Playthrough; readonly slide: Slide; readonly children: Snippet };
  const { play, slide, children }: Props = $props();

  const others = $derived(play.voter.seat.nodeView?.peers.length ?? 0);
</script>

<div class="cover v-stack gap-4 text-soft" {@attach narrate}>
  <h2 dir="auto">{slide.lesson.title}</h2>
  <div class="card">
    <p class="seat" dir="auto">{t('youAre', { name: nameOf(play.voter) })}</p>
    <p>{play.seats.length > 1 ? t('severalSeats') : t('company', { others })}</p>
  </div>
  <p>{t('pace', { steps: progressOf(slide).steps })}</p>
  {#if isScormPackage}<p class="text-s">{homeworkText('resuming')}</p>{/if}
  {@render children()}
</div>

<style>
  .cover {
    flex: 1;
    align-content: center;
    text-align: center;
  }
  .cover h2 {
    color: var(--ink);
    font-size: min(var(--type-3xl), 8vw);
    font-weight: 800;
    text-wrap: balance;
  }
  .seat {
    color: var(--accent);
    font-size: var(--type-xl);
    font-weight: 800;
  }
</style>
