<script lang="ts">
  import Stage from '#client/src/diagrams/stage/Stage.svelte';
  import { everyFrame } from '#client/src/ui/frames.ts';
  import { english } from '#shared/lessons/english/index.ts';
  import { LESSONS } from '#shared/lessons/index.ts';
  import { parseLesson } from '#shared/teaching/checks/check-lesson.ts';
  import { planOf } from '#shared/teaching/planning/plan.ts';
  import { rehearse } from '#shared/teaching/rehearsal/rehearsal.ts';

  /** The picture of a lesson that has most steps. `window.measure()` plays it once, and counts its frames. */
  const id = new URLSearchParams(location.search).get('lesson') ?? '';
  const lesson = parseLesson({ ...LESSONS.find((one) => one.id === id), words: english[id] });
  const [scene] = rehearse(planOf(lesson))
    .stills.flatMap(({ scenes }) => [...scenes.values()])
    .sort((a, b) => (b.story?.steps.length ?? 0) - (a.story?.steps.length ?? 0));
  let take = $state(0);
  let isMoving = false;

  function measure(): Promise<{ fps: number; slowest: number; steps: number }> {
    take++;
    return new Promise((resolve) => {
      const times: number[] = [];
      const stop = everyFrame((now) => {
        times.push(now);
        if (isMoving || times.length < 2) return;
        stop();
        const gaps = times.slice(1).map((time, i) => time - (times[i] ?? time));
        const fps = (1000 * gaps.length) / (now - (times[0] ?? now));
        resolve({ fps, slowest: Math.max(...gaps), steps: scene?.story?.steps.length ?? 0 });
      });
    });
  }
  Object.assign(window, { measure });
</script>

<div>
  {#key take}
    {#if scene !== undefined}<Stage {scene} isSlide onmotion={(moves) => (isMoving = moves)} />{/if}
  {/key}
</div>

<style>
  div {
    width: 1216px;
    height: 530px;
    font-size: 24px;
  }
</style>
