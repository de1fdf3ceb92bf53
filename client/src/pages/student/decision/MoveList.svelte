<script lang="ts">
  import type { OwnRound } from '#shared/teaching/decisions/decision-view.ts';
  import { describeDamage } from '#shared/analysis/damage.ts';
  import { wordDecision } from '#client/src/text/decisions.ts';
  import LessonText from '#client/src/ui/LessonText.svelte';
  import { t } from './messages.ts';
  import { ownDeedText } from './spoken.ts';

  /** A node's moves. Those that did no damage all look alike: none of them is right or wrong. */
  type Props = { readonly moves: OwnRound['moves'] };
  let { moves }: Props = $props();
</script>

<ol class="v-stack">
  {#each moves as move, i (i)}
    {const text = $derived(wordDecision(move, move.node))}
    <li class={['card', { damaging: move.caused.length > 0 }]}>
      <b><LessonText text={ownDeedText(move)} inline /></b>
      {#each move.caused as damage, j (j)}
        <p class="damage text-s text-soft">
          <LessonText text={t('caused', { damage: describeDamage(damage) })} inline />
        </p>
      {/each}
      {#each move.nearby as damage, j (j)}
        <p class="text-s text-soft">
          <LessonText text={t('nearby', { damage: describeDamage(damage) })} inline />
        </p>
      {/each}
      {#if move.caused.length + move.nearby.length === 0}
        <p class="text-s text-soft">
          <LessonText text={text.option(move.option).effect} inline />
        </p>
      {/if}
    </li>
  {:else}
    <li>{t('noMoves')}</li>
  {/each}
</ol>

<style>
  .card {
    padding: var(--space-2) var(--space-3);
  }
  .damaging {
    border-color: var(--info);
    background: var(--info-tint);
  }
  .damage {
    color: var(--info);
    font-weight: 700;
  }
</style>
