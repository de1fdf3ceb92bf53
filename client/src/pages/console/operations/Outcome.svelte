<script lang="ts">
  import { OUTCOME_MARKS, type OutcomeKind } from '../../../../../shared/describe/outcome.ts';
  import { outcomeWords } from '../../../../../shared/describe/outcome-words.ts';
  import OutcomeMark from '../../../ui/OutcomeMark.svelte';

  /** How an operation ended: its shape and colour, and the word. */
  type Props = {
    readonly kind: OutcomeKind;
    /** The word for ears only, where there is no room. */
    readonly bare?: boolean;
  };
  let { kind, bare = false }: Props = $props();
  const mark = $derived(OUTCOME_MARKS[kind]);
</script>

<span class="outcome {mark}">
  <OutcomeMark outcome={mark} size={18} />
  <span class:unseen={bare}>{outcomeWords[kind].short}</span>
</span>

<style>
  .outcome {
    display: inline-flex;
    align-items: center;
    gap: 0.35em;
    font-size: var(--text-xs);
    font-weight: 650;
    white-space: nowrap;
  }
  .ok {
    color: var(--ok);
  }
  .fail {
    color: var(--fail);
  }
  .info {
    color: var(--info);
  }
  .open {
    color: var(--pending);
  }
</style>
