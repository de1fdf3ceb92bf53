<script lang="ts">
  import { valueText } from '../../../../../shared/describe/values.ts';
  import type { KeyValues } from '../node/key-values.ts';
  import { fillOf } from '../../../features/merge/fill.ts';
  import { t } from './messages.ts';

  /** The node's data in colours that show across a room: a stripe per item, and a column per version. */
  type Props = {
    readonly copies: readonly KeyValues[];
    readonly isElsewhere: boolean;
  };
  let { copies, isElsewhere }: Props = $props();

  const KEYS_MAX = 6;
  const ITEMS_MAX = 6;
  const SHORT_TEXT = 7;
</script>

<section aria-label={t('copy')}>
  {#each copies.slice(0, KEYS_MAX) as { key, values, fromRead } (key)}
    <div class="key">
      <h2>{t('copyOf', { key, versions: values.length, isFromRead: fromRead })}</h2>
      <div class={['versions', { many: values.length > 3 }]}>
        {#each values as version, i (i)}
          {@const items = [version].flat()}
          <ul class={{ large: copies.length === 1 && values.length === 1 && items.length < 3 }}>
            {#if items.length > ITEMS_MAX}<li>{t('more', { count: items.length - ITEMS_MAX })}</li>{/if}
            {#each items.slice(-ITEMS_MAX) as item, j (j)}
              {@const text = valueText(item)}
              <li class={{ short: text.length <= SHORT_TEXT }} style={fillOf(item)} dir="auto">
                {text}
              </li>
            {:else}
              <li>{valueText(version)}</li>
            {/each}
          </ul>
        {/each}
      </div>
    </div>
  {:else}
    <div class="key">
      <h2>{t('copy')}</h2>
      <p class="nothing">{isElsewhere ? t('elsewhere') : t('nothing')}</p>
    </div>
  {/each}
  {#if copies.length > KEYS_MAX}<p>{t('more', { count: copies.length - KEYS_MAX })}</p>{/if}
</section>

<style>
  section,
  .versions {
    display: flex;
    flex: 1;
    gap: var(--space-2);
  }
  section {
    flex-wrap: wrap;
    overflow-wrap: anywhere;
  }
  .key,
  ul {
    display: flex;
    flex: 1 1 40%;
    flex-direction: column;
    min-width: 0;
  }
  h2 {
    margin-bottom: var(--space-1);
    color: var(--ink-soft);
    font-size: var(--text-s);
    font-weight: 650;
  }
  ul,
  .nothing {
    min-height: 4rem;
    overflow: hidden;
    border-radius: var(--radius-l);
    background: var(--sunken);
  }
  li,
  .nothing {
    display: grid;
    flex: 1;
    place-items: center;
    font-size: var(--text-l);
    font-weight: 800;
    line-height: 1.15;
    text-align: center;
  }
  .many {
    display: grid;
    grid-template-columns: repeat(3, minmax(0, 1fr));
  }
  .many li {
    font-size: var(--text-s);
  }
  .large .short {
    font-size: min(4rem, 18vw, 10vh);
  }
  .nothing {
    padding: var(--space-3);
    border: 2px dashed var(--line-strong);
    color: var(--ink-soft);
    font-weight: 600;
  }
</style>
