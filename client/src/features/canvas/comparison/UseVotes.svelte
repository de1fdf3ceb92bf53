<script lang="ts">
  import type { SystemChoice } from '../../../../../shared/canvas/votes.ts';
  import { t } from './messages.ts';

  /** How many would choose one system, for each use that the class has voted on. */
  const { choices, place }: { readonly choices: readonly SystemChoice[]; readonly place: number } = $props();
</script>

<dl>
  {#each choices as { use, counts } (use)}
    {@const count = counts[place] ?? 0}
    {@const total = counts.reduce((sum, votes) => sum + votes, 0)}
    <div
      class:favourite={count > 0 && count === Math.max(...counts)}
      style:--share={count / Math.max(1, total)}
    >
      <dt>{t(`use.${use}`)}</dt>
      <dd class="tabular">{t('votes', { count })}</dd>
    </div>
  {/each}
</dl>

<style>
  dl {
    display: grid;
    gap: 0.2em;
    margin: 0;
  }
  div {
    position: relative;
    display: flex;
    justify-content: space-between;
    gap: 0.5em;
    padding: 0.1em 0.5em 0.45em;
    overflow: hidden;
    border-radius: 0.35em;
    background: var(--sunken);
    font-weight: 600;
    text-align: start;
  }
  div::after {
    position: absolute;
    inset: auto 0 0;
    height: 0.4em;
    background: var(--ink-faint);
    transform-origin: left;
    scale: var(--share) 1;
    content: '';
  }
  dd {
    margin: 0;
    white-space: nowrap;
  }
  .favourite {
    background: var(--accent-tint);
    font-weight: 850;
  }
  .favourite::after {
    background: var(--accent);
  }
  @media (prefers-reduced-motion: no-preference) {
    div::after {
      animation: grow 900ms ease-out;
    }
  }
  @keyframes grow {
    from {
      scale: 0 1;
    }
  }
</style>
