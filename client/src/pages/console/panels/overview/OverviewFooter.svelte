<script lang="ts">
  import { screenTitle } from '#client/src/features/sequence/entry-title.ts';
  import Button from '#client/src/ui/Button.svelte';
  import LessonText from '#client/src/ui/LessonText.svelte';
  import Refused from '../../frame/Refused.svelte';
  import type { ConsoleClassroom } from '../../state/console-classroom.svelte.ts';
  import { PLAN_CONTROL } from '../../state/plan/plan-control.ts';
  import { fiveNodesMove } from '../five-nodes/start.ts';
  import { t as menuText } from '../menu/messages.ts';
  import { t as planText } from '../plan/messages.ts';
  import { t } from './messages.ts';
  import { blankWall } from './moves.ts';

  /** What the teacher can do outside the plan, the way back, and why a press has failed. */
  const { classroom }: { readonly classroom: ConsoleClassroom } = $props();

  const { plan, cues, sequence, slides } = $derived(classroom);
  const fiveNodes = $derived(fiveNodesMove(classroom));
  const backLabel = $derived.by(() => {
    const position = sequence.lookingAt ?? sequence.present;
    const entry = sequence.entryAt(position);
    return entry === null ? t('back') : t('backTo', { title: screenTitle(entry, position?.step ?? 0) });
  });
</script>

<footer class="v-stack contained">
  <Refused commands={plan} control={PLAN_CONTROL} />
  <Refused commands={cues} control="act" />
  <Refused commands={cues} control="ask" />
  {#each [sequence.warning, slides.warning].filter((text) => text !== null) as warning, index (index)}
    <p class="callout tint-fail text-s" role="alert">{warning}</p>
  {/each}
  <div class="h-stack h-wrap">
    <Button onclick={() => fiveNodes.press()}>{fiveNodes.label}</Button>
    <Button onclick={() => (classroom.overlay = 'ask')}>{menuText('menu.ask')}</Button>
    <Button onclick={() => (classroom.overlay = 'lessons')}>{planText('catalogue')}</Button>
    <Button aria-keyshortcuts="B" onclick={() => void blankWall(classroom)}>{t('blank')}</Button>
    <span class="back">
      <Button tone="primary" size="l" onclick={() => classroom.setOverlay('overview', false)}>
        <LessonText text={backLabel} inline />
      </Button>
    </span>
  </div>
</footer>

<style>
  footer {
    padding: var(--space-2) var(--gutter) calc(var(--space-2) + env(safe-area-inset-bottom));
    border-top: 1px solid var(--line);
  }
  .back {
    display: grid;
    flex: 0 1 26rem;
    margin-inline-start: auto;
  }
  @media (max-width: 70rem) {
    .back {
      flex: 1 1 12rem;
    }
    div > :global(.button.button) {
      padding-inline: var(--space-3);
      font-size: var(--text-s);
    }
    .back :global(.button.button) {
      min-height: var(--target);
      font-size: var(--text-m);
    }
  }
</style>
