<script lang="ts">
  import type { PodiumPlace } from '#shared/wire/ending.ts';
  import { t } from '../messages.ts';

  const { places }: { readonly places: readonly PodiumPlace[] } = $props();

  const NAMES_MAX = 4;
</script>

<ol aria-label={t('podium')}>
  {#each places as { right, names }, index (index)}
    <li class="place-{index + 1}">
      <div class="names">
        {#each names.slice(0, NAMES_MAX) as name, place (place)}
          <p translate="no"><bdi>{name}</bdi></p>
        {/each}
        {#if names.length > NAMES_MAX}
          <p class="more">
            {t('more', { count: names.length - NAMES_MAX })}
          </p>
        {/if}
      </div>
      <p class="step"><b>{index + 1}</b> {t('rightAnswers', { count: right })}</p>
    </li>
  {/each}
</ol>

<style>
  ol {
    display: grid;
    grid-template-columns: repeat(3, 1fr);
    align-items: end;
    gap: 0.3em;
    text-align: center;
    /* A long name shrinks the podium rather than being split. */
    overflow-wrap: normal;
  }
  li {
    grid-row: 1;
  }
  .place-1 {
    --height: 6em;
    grid-column: 2;
  }
  .place-2 {
    --height: 4.8em;
    grid-column: 1;
  }
  .place-3 {
    --height: 3.8em;
    grid-column: 3;
  }
  .names {
    padding-bottom: 0.3em;
    font-size: var(--type-m);
    font-weight: 700;
    line-height: 1.2;
  }
  .more {
    color: var(--ink-soft);
    font-size: var(--type-xs);
    font-weight: 500;
  }
  .step {
    display: grid;
    align-content: start;
    min-height: var(--height);
    padding-top: 0.2em;
    border-radius: 0.5em 0.5em 0 0;
    background: var(--accent);
    color: var(--surface);
    font-size: var(--type-s);
  }
  b {
    font-size: var(--type-2xl);
  }
</style>
