<script lang="ts">
  import { overlapOf } from '#shared/teaching/exercises/quorum-sets.ts';
  import type { AttackOutcome, PlayedAttack } from '#shared/teaching/exercises/quorums.ts';
  import { DEFAULT_VALUES, type Values } from '#shared/teaching/exercises/values.ts';
  import { displayName } from '#shared/text/catalogue.ts';
  import { formatList } from '#shared/text/lists.ts';
  import Mark from '../../../../../features/slides/exercises/Mark.svelte';
  import { narrate } from '../../../../../ui/narration.ts';
  import { t } from '../../messages.ts';
  import QuorumCopies from '../../../../../features/slides/exercises/quorums/QuorumCopies.svelte';

  /** The player's attack on a bot's design, and a bot's attack on theirs. */
  type Props = { readonly outcome: AttackOutcome; readonly values: Values | undefined };
  const { outcome, values = DEFAULT_VALUES }: Props = $props();

  function factsOf(attack: PlayedAttack) {
    const { isStale, written, read } = attack;
    return {
      isStale,
      w: written.length,
      r: read.length,
      read: formatList(read.toSorted()),
      found: formatList(overlapOf(attack)),
      oldValue: displayName(values[0]),
      newValue: displayName(values[1]),
    };
  }
</script>

{#snippet result(attack: PlayedAttack, by: 'made' | 'received')}
  {@const facts = factsOf(attack)}
  <section class="v-stack contained">
    <h3><Mark isGood={attack.isStale === (by === 'made')} text={t(`attack.${by}`, facts)} /></h3>
    <QuorumCopies written={attack.written} read={{ copies: attack.read, tag: t('wasRead') }} {values} />
    <p>{attack.isStale ? t('attack.stale', facts) : t('attack.fresh', facts)}</p>
  </section>
{/snippet}

<div class="v-stack contained gap-4" {@attach narrate}>
  {#if outcome.made !== null}{@render result(outcome.made, 'made')}{/if}
  {#if outcome.received !== null}{@render result(outcome.received, 'received')}{/if}
</div>

<style>
  h3 {
    font-size: 1em;
    text-wrap: pretty;
  }
</style>
