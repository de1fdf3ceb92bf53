<script lang="ts">
  import { untrack } from 'svelte';
  import { vibrate } from '../../state/attention.ts';
  import ResultScreen from '../ResultScreen.svelte';
  import type { PhaseScreenProps } from '../screen.ts';
  import ChoiceScreen from './ChoiceScreen.svelte';
  import { ownPairOf } from './pair-text.ts';
  import PairGuess from './PairGuess.svelte';
  import PairScreen from './PairScreen.svelte';
  import RuleScreen from './RuleScreen.svelte';
  import RuleVoteScreen from './RuleVoteScreen.svelte';

  /** Merging, step by step. A pair's outcome stays on every later step. */
  const props: PhaseScreenProps = $props();

  const { student, view } = $derived(props);
  const merge = $derived(view.cellMerge);
  const pair = $derived(ownPairOf(merge?.pair ?? null, view.painter));
  const isVoting = $derived(merge?.step === 'vote');
  const otherPairs = $derived(merge?.otherPairs?.count === 0 ? undefined : merge?.otherPairs);
  let ownGuess = $state<number | null>(null);

  $effect(() => {
    if (isVoting) untrack(vibrate);
  });
</script>

{#snippet guess()}
  {#if otherPairs !== undefined}<PairGuess {...otherPairs} bind:guess={ownGuess} />{/if}
{/snippet}

{#if merge === null || student.ended}
  <ResultScreen {...props} />
{:else if merge.ruling !== null}
  <RuleScreen {...props} {merge} {pair} ruling={merge.ruling} />
{:else if isVoting}
  <RuleVoteScreen {...props} {merge} {pair} {guess} />
{:else if pair?.stage === 'choosing'}
  <ChoiceScreen {...props} {merge} {pair} />
{:else}
  <PairScreen {...props} {merge} {pair} guess={otherPairs && guess} />
{/if}
