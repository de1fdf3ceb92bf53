<script lang="ts">
  import type { Table } from '#shared/base/table.ts';
  import type { KeyService } from '#shared/systems/system.ts';
  import { displayName } from '#shared/text/catalogue.ts';
  import { t } from './messages.ts';
  import { servedKeys } from './key-service.ts';

  /** Which keys a side can serve: a sign, a word and the keys, so that no colour is needed. */
  type Props = {
    readonly keys: Readonly<Table<KeyService>>;
    /** How many keys of each kind are named; the others are counted. */
    readonly most: number;
  };
  let { keys, most }: Props = $props();

  /** In a square from -10 to 10: a full disc, its left or right half, or a circle that is struck through. */
  const SIGNS: Readonly<Record<KeyService, string>> = {
    'read-write': 'M-8 0A8 8 0 1 0 8 0A8 8 0 1 0 -8 0Z',
    read: 'M0 -8A8 8 0 0 0 0 8Z',
    write: 'M0 -8A8 8 0 0 1 0 8Z',
    none: 'M-5.6 5.6L5.6 -5.6',
  };
  const served = $derived(servedKeys(keys));

  /** One that is left over is named: to count it takes as much room. */
  function naming(all: readonly string[]): string {
    if (all.length <= most + 1) return all.join(', ');
    return `${all.slice(0, most).join(', ')} ${t('moreKeys', { count: all.length - most })}`;
  }
</script>

{#if served.length > 0}
  <ul aria-label={t('keys')}>
    {#each served as { service, keys: all } (service)}
      <li class="break-anywhere" data-service={service}>
        <svg viewBox="-11 -11 22 22" aria-hidden="true">
          <circle r="8" />
          <path d={SIGNS[service]} />
        </svg>
        <b>{t(`keyServices.${service}`)}</b>
        {naming(all.map(displayName))}
      </li>
    {/each}
  </ul>
{/if}

<style>
  ul {
    display: flex;
    flex-wrap: wrap;
    gap: 0 0.8em;
  }
  svg {
    width: 0.85em;
    height: 0.85em;
    vertical-align: -0.06em;
  }
  circle,
  path {
    stroke: currentColor;
    stroke-width: 2.5;
  }
  circle {
    fill: none;
  }
  path {
    fill: currentColor;
  }
</style>
