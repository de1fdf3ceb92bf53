<script lang="ts">
  import type { Replayed, Verdict } from '#shared/boards/plain/model.ts';
  import Guarantees from '../../boards/plain/Guarantees.svelte';
  import Fitted from '../../frame/Fitted.svelte';
  import { systemName } from '../names.ts';

  /** What each system kept and gave up, side by side. */
  const { verdicts }: { readonly verdicts: Replayed<readonly Verdict[]> } = $props();
</script>

{#if verdicts !== null && verdicts !== 'failed'}
  <Fitted>
    <div>
      {#each verdicts as verdict (verdict.system)}
        <section aria-label={systemName(verdict.system)}>
          <h2 lang="en">{systemName(verdict.system)}</h2>
          <Guarantees tradeOff={verdict} />
        </section>
      {/each}
    </div>
  </Fitted>
{/if}

<style>
  div {
    display: grid;
    grid-template-columns: repeat(auto-fit, minmax(min(100%, 11em), 1fr));
    gap: 0.6em 0.8em;
    align-content: center;
    padding: 0.4em;
  }
  section {
    display: grid;
    grid-row: span 3;
    grid-template-rows: subgrid;
  }
  /* Chrome before 117. */
  @supports not (grid-template-rows: subgrid) {
    section {
      grid-template-rows: auto 1fr 1fr;
      gap: inherit;
    }
  }
  h2 {
    align-self: end;
    font-size: var(--type-l);
  }
</style>
