<script lang="ts">
  import type { Snippet } from 'svelte';
  import Button from '#client/src/ui/Button.svelte';
  import LessonText from '#client/src/ui/LessonText.svelte';
  import type { Move } from '../../frame/activity.ts';
  import type { OverviewState } from './overview-state.svelte.ts';

  /** The moves of a tile, in a card below it. */
  type Props = {
    readonly overview: OverviewState;
    readonly title: string;
    readonly moves: readonly Move[];
    /** What the teacher should know before choosing. */
    readonly children?: Snippet;
  };
  const { overview, title, moves, children }: Props = $props();

  function open(card: HTMLElement): void {
    const [list, own] = [card.closest('ol')?.getBoundingClientRect(), card.getBoundingClientRect()];
    card.style.translate = `${Math.min(0, (list?.right ?? Infinity) - own.right)}px`;
    card.scrollIntoView({ block: 'nearest' });
    card.querySelector('button')?.focus({ preventScroll: true });
  }

  async function run({ press }: Move): Promise<void> {
    const { cues, slides } = overview.classroom;
    if (cues.isAnyPending || slides.isAnyPending) return;
    overview.closeMenu();
    await press?.();
  }
</script>

<div class="menu v-stack contained" role="group" aria-label={title} data-menu {@attach open}>
  <div>
    <p class="text-strong break-anywhere"><LessonText text={title} /></p>
    {@render children?.()}
  </div>
  {#each moves as move (move.label)}
    <Button onclick={() => void run(move)}><LessonText text={move.label} inline /></Button>
  {/each}
</div>

<style>
  .menu {
    position: absolute;
    top: 100%;
    left: 0;
    z-index: 1;
    width: min(18rem, 100vw - 2rem);
    padding: var(--space-3);
    border: 1px solid var(--line-strong);
    border-radius: var(--radius-m);
    background: var(--surface);
    box-shadow: var(--shadow);
    line-height: 1.3;
    scroll-margin-block: var(--space-3);
  }
</style>
