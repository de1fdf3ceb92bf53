<script lang="ts">
  import type { BoardId } from '#shared/boards/boards.ts';
  import type { Phase } from '#shared/round/phases.ts';
  import { speak } from '#client/src/ui/narration.ts';
  import type { StudentState } from '../state/student-state.svelte.ts';
  import { t } from './messages.ts';
  import { noticeOf, titleOf, type RoundLineView } from './round-line-text.ts';

  /**
   * Names the round and its phase on a screen that has no band, such as a vote or a result. A notice takes their place on
   * this one line, so nothing below it moves.
   */
  const { student, view }: { readonly student: StudentState; readonly view: RoundLineView } = $props();

  const OWN_PHASE_NAMES: { [B in BoardId]?: { [P in Phase]?: 'freePlay' | 'phase.plan' } } = {
    plain: { 'warm-up': 'freePlay' },
    regions: { predict: 'phase.plan' },
  };

  const ownName = $derived(OWN_PHASE_NAMES[student.playing?.board ?? 'plain']?.[view.phase]);
  const notice = $derived(noticeOf(student, view));
  const { text: title, lang } = $derived(titleOf(student, view));
  const phase = $derived(t(ownName ?? `phase.${view.phase}`));
  /** A pause has an announcement of its own. */
  const spokenNotice = $derived(student.seat.summary?.held === true ? null : notice);
</script>

<div
  class="text-soft text-strong"
  {@attach speak(title)}
  {@attach speak(phase)}
  {@attach speak(spokenNotice)}
>
  {#if notice !== null}
    <p class="notice truncate">{notice}</p>
  {:else}
    <p class="truncate" {lang}>{title}</p>
    <p class="phase truncate">{phase}</p>
  {/if}
</div>

<style>
  div {
    display: flex;
    justify-content: space-between;
    gap: 8px;
    font-size: min(0.8125rem, 4vw);
    line-height: 1.5;
  }
  .phase {
    flex: none;
    max-width: 100%;
  }
  .notice {
    flex: 1;
    padding: 0 8px;
    border-radius: var(--radius-pill);
    background: var(--ink);
    color: var(--on-ink);
    text-align: center;
  }
</style>
