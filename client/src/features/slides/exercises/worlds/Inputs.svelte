<script lang="ts">
  import type { ReaderInput } from '#shared/teaching/exercises/worlds.ts';
  import Card from '../../Card.svelte';
  import { displayName } from '#shared/text/catalogue.ts';
  import { t } from './messages.ts';

  const { inputs }: { readonly inputs: readonly ReaderInput[] } = $props();
</script>

<Card title={t('inputs')}>
  <ol>
    {#each inputs as input, i (i)}
      <li>
        <span class="tabular">{t('time', { seconds: Math.floor(input.at / 1000) })}</span>
        {input.kind === 'read'
          ? t('read')
          : t('store', { from: input.from, value: displayName(input.value) })}
      </li>
    {/each}
  </ol>
</Card>

<style>
  li {
    display: flex;
    gap: 0.6em;
    font-weight: 600;
    line-height: 1.5;
  }
  span {
    flex: none;
    color: var(--ink-faint);
  }
</style>
