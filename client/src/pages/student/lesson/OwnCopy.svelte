<script lang="ts">
  import { valueText } from '../../../../../shared/describe/values.ts';
  import type { Activity } from '../../../../../shared/teaching/slide.ts';
  import { keyValuesOf } from '../node/key-values.ts';
  import type { OwnNodeView } from '../node/own-node-view.ts';
  import { lessonWords as t } from './words.ts';

  /** This node's own copy of the keys that the lesson is about. */
  type Props = { readonly nodeView: OwnNodeView; readonly keys: Activity['keys'] };
  let { nodeView, keys }: Props = $props();

  const keyValues = $derived(keyValuesOf(nodeView).filter(({ fromRead }) => !fromRead));
</script>

<section class="card" aria-labelledby="copy-title">
  <h3 id="copy-title" class="eyebrow">{t.yourCopy}</h3>
  <dl>
    {#each keys as { key, label } (key)}
      {@const values = keyValues.find((copy) => copy.key === key)?.values.map(valueText) ?? []}
      <div>
        <dt dir="auto">{label}{values.length > 1 ? `: ${t.versions(values.length)}` : ''}</dt>
        {#each values as value, index (`${index} ${value}`)}
          <dd class={['value', { long: value.length > 12, sibling: values.length > 1 }]} dir="auto">
            {value}
          </dd>
        {:else}
          <dd class="none">{t.noCopy}</dd>
        {/each}
      </div>
    {/each}
  </dl>
</section>

<style>
  dl {
    display: flex;
    flex-wrap: wrap;
    gap: var(--space-2) var(--space-5);
    margin-top: var(--space-1);
  }
  div {
    flex: 1 1 auto;
    min-width: 0;
  }
  dt {
    color: var(--ink-soft);
  }
  .value {
    border-radius: var(--radius-s);
    font-size: var(--text-3xl);
    font-weight: 800;
    line-height: 1.2;
    animation: changed 900ms ease-out;
  }
  .long {
    font-size: var(--text-l);
  }
  .sibling {
    margin-top: var(--space-1);
    padding: var(--space-1) var(--space-3);
    border: 1.5px solid var(--info);
    font-size: var(--text-l);
  }
  .none {
    color: var(--ink-faint);
    font-size: var(--text-l);
  }
  @keyframes changed {
    from {
      background: var(--accent-tint);
    }
  }
</style>
