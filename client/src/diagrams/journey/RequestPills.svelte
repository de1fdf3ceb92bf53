<script lang="ts">
  import { t } from './messages.ts';
  import type { RequestState } from './request-states.ts';

  /** How a journey's requests stand. */
  const { requests }: { readonly requests: readonly RequestState[] } = $props();
</script>

<p>
  {#each requests as { node, state }, i (i)}
    <b class={['truncate', state]}>
      {t(`state.${state}`, { node })}
    </b>
  {/each}
</p>

<style>
  p {
    display: flex;
    flex-wrap: wrap;
    gap: 0.2em 0.3em;
    place-content: center;
    height: 100%;
    container-type: inline-size;
  }
  b {
    padding: 0.2em 0.55em;
    border: 1px solid transparent;
    border-radius: 1em;
    background: var(--ok);
    color: var(--surface);
    font-size: clamp(0.65em, 11cqw, 1em);
    font-weight: 720;
    line-height: 1.25;
  }
  .waiting,
  .refused {
    background: var(--ink-soft);
  }
  .error,
  .lost,
  .stale {
    background: var(--fail);
  }
</style>
