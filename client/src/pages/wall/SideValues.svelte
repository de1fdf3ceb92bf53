<script lang="ts">
  import { lookUp, type Table } from '../../../../shared/base/table.ts';
  import type { KeyService } from '../../../../shared/systems/system.ts';
  import { clusterWords } from '../../diagrams/stage/cluster/words.ts';
  import { versionsAt, type NodeValues } from '../../diagrams/stage/cluster/node-values.ts';
  import type { NodeId } from '../../../../shared/sim/operation.ts';
  import Live from './Live.svelte';
  import ValueText from './ValueText.svelte';
  import { wallWords as words } from './words.ts';

  /** The data that some nodes hold, as large as there is room: each key with its value, or with those that differ. */
  type Props = {
    readonly nodeValues: NodeValues;
    readonly nodes: readonly NodeId[];
    /** Where availability is by key: what can be done with each here. */
    readonly services: Readonly<Table<KeyService>>;
  };
  let { nodeValues, nodes, services }: Props = $props();

  /** More versions are not told apart at a glance. */
  const VERSIONS_MAX = 2;
  const cells = $derived(
    nodeValues.keys.map((key) => {
      const versions = versionsAt(nodeValues, key, nodes);
      const service = lookUp(services, key) ?? 'read-write';
      return {
        key,
        service,
        versions: versions.slice(0, VERSIONS_MAX),
        copies: versions.reduce((sum, one) => sum + one.nodes, 0),
      };
    }),
  );
</script>

<dl class={`of-${cells.length}`} translate="no">
  {#each cells as { key, service, versions, copies } (key)}
    <div class={{ split: versions.length > 1 || (versions[0]?.values.length ?? 0) > 1 }}>
      <dt>{key.replace(/^.*\//, '')}</dt>
      <dd>
        {#each versions as { values, nodes: count }, index (index)}
          <span class="version">
            {#each values as value, place (place)}<ValueText {value} />{/each}
            {#if values.length > 1}<small class="met"><Live text={words.atOnce(values.length)} /></small>{/if}
            {#if versions.length > 1}<small>{words.copies(count, copies)}</small>{/if}
          </span>
        {:else}<span class="none"><Live text={words.noCopy} /></span>{/each}
        {#if service !== 'read-write'}<small class="shut"
            ><Live text={clusterWords.keyServices[service]} /></small
          >{/if}
      </dd>
    </div>
  {/each}
</dl>

<style>
  dl {
    --size: 11vh;
    display: grid;
    flex: 1 1 0;
    align-content: center;
    gap: 0.6vh 2vh;
    min-height: 0;
    overflow: hidden;
    font-size: calc(var(--size) * var(--scale, 1));
    font-weight: 800;
    letter-spacing: -0.02em;
    line-height: 1.08;
  }
  dl > div {
    display: flex;
    align-items: baseline;
    gap: 0.35em;
    min-width: 0;
  }
  dt {
    flex: none;
    color: var(--ink-soft);
    font-size: var(--wall-text);
    font-weight: 600;
    letter-spacing: 0;
  }
  /* A single key is what everybody talks about: its value says enough. */
  .of-1 dt {
    position: absolute;
    width: 1px;
    height: 1px;
    overflow: hidden;
    clip-path: inset(50%);
  }
  .of-2 {
    --size: 7vh;
  }
  .of-3 {
    --size: 5.3vh;
  }
  .of-2 dt,
  .of-3 dt {
    min-width: 4.4em;
  }
  .of-4,
  .of-5,
  .of-6 {
    --size: 6vh;
    grid-template-columns: repeat(2, minmax(0, 1fr));
  }
  .of-5,
  .of-6 {
    --size: 4.9vh;
  }
  dd {
    display: flex;
    flex-wrap: wrap;
    align-items: baseline;
    gap: 0 0.5em;
    min-width: 0;
    margin: 0;
  }
  .split dd {
    font-size: 0.66em;
  }
  .version {
    display: inline-flex;
    flex-wrap: wrap;
    align-items: baseline;
    gap: 0 0.5em;
    min-width: 0;
  }
  small {
    color: var(--ink-soft);
    font-size: var(--wall-small);
    font-weight: 600;
    letter-spacing: 0;
  }
  .met {
    color: var(--info);
    font-weight: 750;
  }
  .shut {
    color: var(--fail);
    font-weight: 750;
  }
  .none {
    color: var(--ink-soft);
    font-size: var(--wall-text);
    font-weight: 600;
    letter-spacing: 0;
  }
</style>
