<script lang="ts">
  import type { SceneValue } from '#shared/scene/model.ts';

  /** A version's counters. One that is ahead of every other version's is filled. */
  const { clock }: { readonly clock: NonNullable<SceneValue['clock']> } = $props();
</script>

<span class="clock tabular">
  {#each clock as { writer, count, isAhead }, i (i)}
    <span class={['counter', { isAhead }]}><bdi>{writer}</bdi>:&nbsp;{count}</span>
  {/each}
</span>

<style>
  .clock {
    display: flex;
    flex-wrap: wrap;
    gap: 0.12em;
    justify-content: center;
  }
  .counter {
    padding: 0.05em 0.2em;
    border: 0.06em solid var(--line-strong);
    border-radius: 0.3em;
    color: var(--ink-soft);
    font-weight: 600;
  }
  .isAhead {
    border-color: var(--ink);
    background: var(--ink);
    color: var(--on-ink);
    print-color-adjust: exact;
  }
</style>
