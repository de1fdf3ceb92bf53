<script lang="ts">
  import { teamInitial, teamName } from '#client/src/text/teams/team-names.ts';
  import LessonText from '#client/src/ui/LessonText.svelte';
  import type { ContentOf } from '../content.ts';
  import Fitted from '../../frame/Fitted.svelte';
  import { t } from './messages.ts';

  /** A round in progress: how far each cluster is, and nothing about its network. */
  const { content }: { readonly content: ContentOf<'round'> } = $props();

  /** With more clusters, a tile has no room for a name. */
  const DETAILED_MAX = 12;
  const NODES_SHOWN_MAX = 6;
  const { clusters, nodes } = $derived(content);
  const columns = $derived(Math.ceil(Math.sqrt(clusters.length)));
  const finished = $derived(clusters.filter(({ share }) => share === 1).length);
</script>

<div class="round">
  <Fitted>
    <ul class={{ single: clusters.length === 1 }} style:--columns={columns}>
      {#each clusters as { share, deciding, choice }, i (i)}
        <li class={{ done: share === 1 }}>
          {#if clusters.length > 1}
            <b>
              {clusters.length > DETAILED_MAX ? teamInitial(i + 1) : teamName(i + 1)}{share === 1 ? ' ✓' : ''}
            </b>
          {/if}
          {#if choice !== undefined && clusters.length <= DETAILED_MAX}
            <p class="choice"><LessonText text={choice} /></p>
          {:else if clusters.length <= NODES_SHOWN_MAX}
            <div class="nodes">
              {#each nodes as node (node)}
                <span class={['node', { deciding: deciding.includes(node) }]}>
                  {node}
                  {#if clusters.length === 1}
                    <small>
                      {deciding.includes(node) ? t('deciding') : '\u00a0'}
                    </small>
                  {/if}
                </span>
              {/each}
            </div>
          {/if}
          <div class="track" role="img" aria-label={t('progress', { percent: Math.round(100 * share) })}>
            <div style:width="{100 * share}%"></div>
          </div>
        </li>
      {/each}
    </ul>
  </Fitted>
  <div class="status">
    <p class="call" role="status">{content.isPlaying ? t('decide') : t('over')}</p>
    {#if clusters.length > 1}
      <p class="tabular">
        {t('finishedTeams', { finished, of: clusters.length })}
      </p>
    {/if}
  </div>
</div>

<style>
  .round {
    display: grid;
    grid-template: minmax(0, 1fr) auto / minmax(0, 1fr);
    gap: 0.6em;
  }
  ul {
    display: grid;
    grid-template-columns: repeat(var(--columns), minmax(0, 1fr));
    gap: 0.5em;
  }
  li {
    display: grid;
    align-content: center;
    gap: 0.3em;
    padding: 0.4em 0.8em;
    border: 1px solid var(--line);
    border-radius: 0.7em;
    background: var(--surface);
  }
  .single li {
    gap: 1em;
    font-size: var(--type-3xl);
  }
  b {
    font-size: var(--type-l);
  }
  .choice {
    color: var(--accent);
    font-weight: 700;
  }
  .nodes {
    display: flex;
    flex-wrap: wrap;
    gap: 0.3em;
  }
  .node {
    display: grid;
    flex: 1;
    padding-block: 0.35em;
    border-radius: 0.5em;
    background: var(--sunken);
    font-weight: 750;
    text-align: center;
    transition: background-color var(--quick);
  }
  small {
    font-size: 0.55em;
    font-weight: 600;
  }
  .deciding {
    background: var(--accent);
    color: var(--surface);
  }
  .track {
    height: 0.5em;
    overflow: hidden;
    border-radius: var(--radius-pill);
    background: var(--line);
  }
  .track div {
    height: 100%;
    background: var(--accent);
    transition: width var(--gentle);
  }
  .done .track div {
    background: var(--ok);
  }
  .status {
    display: flex;
    align-items: center;
    justify-content: space-between;
    gap: 1em;
    color: var(--ink-soft);
  }
  .call {
    color: var(--accent);
    font-size: var(--type-m);
    font-weight: 700;
  }
</style>
