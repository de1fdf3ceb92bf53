<script lang="ts">
  import { keysOf } from '#shared/base/table.ts';
  import { valueText } from '#shared/describe/values.ts';
  import type { Knowledge } from '../run/knowledge.ts';
  import { parseKey } from '#shared/boards/canvas/picture.ts';
  import type { Entry } from '#shared/engine/command.ts';
  import { recordedPicture } from '#client/src/diagrams/picture/recorded-picture.ts';
  import { useReader } from '#client/src/features/analysis/reader.ts';
  import { canvasNamer } from '#client/src/text/canvas-names.ts';
  import type { RunView } from '../run/replay-run.svelte.ts';
  import { wordDecision } from '#client/src/text/decisions.ts';
  import DecisionFacts from '#client/src/features/decisions/DecisionFacts.svelte';
  import { t } from './messages.ts';
  import { roleLabel } from '#client/src/diagrams/status/labels.ts';

  /** The knowledge of one node at this moment: its replica, and when it heard from whom. */
  type Props = { readonly view: RunView; readonly knowledge: Knowledge; readonly entries: readonly Entry[] };
  const { view: shown, knowledge, entries }: Props = $props();

  const reader = useReader();

  const view = $derived(knowledge.view);
  const name = $derived(canvasNamer(shown.simulation.world.operations, reader().painter));
  /** A node keeps earlier pictures too, whose cells would have the same names. */
  const keys = $derived.by(() => {
    const { number } = recordedPicture(shown.simulation, entries).picture;
    return keysOf(view.data).filter((key) => (parseKey(key)?.number ?? number) === number);
  });
  /** More peers than anybody reads. */
  const HEARD_MAX = 24;

  function heardText(ago: number | null, silentFor: number): string {
    const inSeconds = (ms: number) => ({ seconds: (ms / 1000).toFixed(1) });
    if (ago === null) return t('silentFor', inSeconds(silentFor));
    return ago < 1000 ? t('millisecondsAgo', { ms: ago }) : t('secondsAgo', inSeconds(ago));
  }
</script>

<!-- A part that scrolls must be reachable by keyboard. -->
<!-- svelte-ignore a11y_no_noninteractive_tabindex -->
<section class="card v-stack text-s" aria-labelledby="knows" tabindex="0">
  <h2 class="text-l" id="knows">{t('knows', { node: knowledge.node })}</h2>
  {#if !knowledge.up}
    <p>{t('down')}</p>
  {:else}
    {#if knowledge.decision !== null}
      {const { title, facts } = $derived(wordDecision(knowledge.decision, knowledge.node))}
      <h3>{title}</h3>
      <DecisionFacts {facts} />
    {/if}
    <dl>
      <div>
        <dt class="text-soft">{t('role')}</dt>
        <dd>{roleLabel(view.role)}</dd>
      </div>
      {#if view.term !== null}
        <div>
          <dt class="text-soft">{t('term')}</dt>
          <dd>{view.term}</dd>
        </div>
        <div>
          <dt class="text-soft">{t('knownLeader')}</dt>
          <dd>{view.leader ?? t('nobody')}</dd>
        </div>
      {/if}
      {#each view.facts as [label, fact] (label)}
        <div>
          <dt class="text-soft">{label}</dt>
          <dd>{name(String(fact))}</dd>
        </div>
      {/each}
    </dl>
    <h3>{t('data')}</h3>
    {#if keys.length === 0}<p>{t('noData')}</p>{/if}
    <ul class="data v-stack gap-1">
      {#each keys as key (key)}
        {const held = $derived(view.data[key])}
        {#if held}
          <li class={{ conflict: held.values.length > 1 }}>
            <strong>{name(key)}</strong>
            <span>{name(held.values.map(valueText).join(' | '))}</span>
            <small class="mono">{held.version}</small>
          </li>
        {/if}
      {/each}
    </ul>
    <h3>{t('heardFrom')}</h3>
    <ul class="heard">
      {#each knowledge.heard.slice(0, HEARD_MAX) as { node, ago, silentFor } (node)}
        <li class={{ silent: ago === null || ago > 1500 }}>
          <strong>{node}</strong>
          <span class="tabular">{heardText(ago, silentFor)}</span>
        </li>
      {/each}
    </ul>
  {/if}
</section>

<style>
  h3 {
    margin-top: var(--space-1);
    font-size: var(--text-s);
    color: var(--ink-soft);
  }
  .heard {
    display: grid;
    grid-template-columns: repeat(auto-fill, minmax(9.5rem, 1fr));
    gap: var(--space-1) var(--space-3);
  }
  dl div,
  .heard li {
    display: flex;
    justify-content: space-between;
    gap: var(--space-2);
  }
  dd {
    text-align: end;
    font-weight: 700;
  }
  .data li {
    display: flex;
    flex-wrap: wrap;
    gap: 0 var(--space-2);
    overflow-wrap: anywhere;
  }
  .data small {
    margin-left: auto;
    color: var(--ink-faint);
  }
  .conflict {
    padding: 0 var(--space-2);
    border-left: 4px solid var(--info);
    background: var(--info-tint);
  }
  .silent span {
    color: var(--info);
  }
</style>
