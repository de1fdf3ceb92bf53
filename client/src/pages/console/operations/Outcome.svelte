<script lang="ts">
  import { outcomeWords, type Standing } from '../../../text/operations.ts';
  import OutcomeMark from '../../../ui/OutcomeMark.svelte';

  /** How an operation ended: its shape and colour, and the word. */
  type Props = {
    readonly standing: Standing;
    /** The word for ears only, where there is no room. */
    readonly bare?: boolean;
  };
  let { standing, bare = false }: Props = $props();
</script>

<span class="outcome {standing}">
  <OutcomeMark outcome={standing} size={18} />
  <span class:unseen={bare}>{outcomeWords[standing].word}</span>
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
