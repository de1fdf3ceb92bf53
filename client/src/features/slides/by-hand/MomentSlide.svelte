<script lang="ts">
  import DecisionFacts from '../../decisions/DecisionFacts.svelte';
  import { wordDecision } from '#client/src/text/decisions.ts';
  import LessonText from '#client/src/ui/LessonText.svelte';
  import type { ContentOf } from '../content.ts';
  import Fitted from '../../frame/Fitted.svelte';
  import Picture from '../Picture.svelte';
  import { shownTeamTitle } from '../../decisions/team-text.ts';
  import { t } from './messages.ts';

  /** One decision as it stood on its student's phone, beside what the node could not know. */
  type Props = { readonly content: ContentOf<'moment'>; readonly onmotion: (isMoving: boolean) => void };
  const { content, onmotion }: Props = $props();

  const { moment, side } = $derived(content);
  const emptyText = $derived(content.hasFailed === true ? t('replayFailed') : t('noMoment'));
  const text = $derived(moment === null ? null : wordDecision(moment.move, moment.move.node));
</script>

{#if moment === null || text === null}
  <p class="empty" role="status">{content.isLoading ? t('loading') : emptyText}</p>
{:else}
  <div class={['sides', { both: side === undefined }]}>
    {#if side !== 'cluster'}
      <div class="side node">
        <h3>{t('saw', { node: moment.move.node })}</h3>
        <div class="phone">
          <Fitted>
            <div class="screen">
              <p class="title"><LessonText text={text.title} inline /></p>
              <div class="facts"><DecisionFacts facts={text.facts} /></div>
              <ul>
                {#each moment.move.options as option (option)}
                  {const isChosen = $derived(option === moment.move.option)}
                  <li class={{ chosen: isChosen }}>
                    {text.option(option).button}{#if isChosen}<small>{t('chosen')}</small>{/if}
                  </li>
                {/each}
              </ul>
            </div>
          </Fitted>
        </div>
      </div>
    {/if}
    {#if side !== 'node'}
      <div class="side">
        <h3>{t('truth')}<span>{shownTeamTitle(content.cluster)}</span></h3>
        <Picture scene={moment.scene} {onmotion} />
      </div>
    {/if}
  </div>
{/if}

<style>
  .empty {
    place-self: center;
    color: var(--ink-faint);
  }
  .sides {
    display: grid;
    grid-template: minmax(0, 1fr) / minmax(0, 1fr);
    gap: 0.3em 1em;
  }
  .both {
    grid-template-columns: 16em minmax(0, 1fr);
  }
  .side {
    display: grid;
    grid-template: auto minmax(0, 1fr) / minmax(0, 1fr);
    gap: 0.3em;
  }
  .node:only-child {
    justify-self: center;
    width: min(100%, 24em);
    font-size: var(--type-l);
  }
  h3 {
    display: flex;
    justify-content: space-between;
    font-size: var(--type-m);
    font-weight: 750;
  }
  h3 span {
    color: var(--ink-soft);
    font-size: var(--type-s);
    font-weight: 550;
  }
  .phone {
    display: grid;
    grid-template: minmax(0, 1fr) / minmax(0, 1fr);
    padding: 0.7em;
    border: 0.2em solid var(--ink);
    border-radius: 1.1em;
    background: var(--accent-tint);
  }
  .screen {
    display: grid;
    grid-template-rows: auto 1fr auto;
    align-items: start;
    gap: 0.5em;
  }
  .title {
    font-size: var(--type-l);
    font-weight: 800;
    line-height: 1.12;
  }
  .facts {
    padding: 0.5em;
    border-radius: 0.6em;
    background: var(--surface);
  }
  ul {
    display: grid;
    gap: 0.3em;
  }
  li {
    padding: 0.3em;
    border: 0.08em solid var(--line-strong);
    border-radius: 0.6em;
    color: var(--ink-soft);
    font-weight: 700;
    text-align: center;
  }
  .chosen {
    border-color: var(--ink);
    background: var(--ink);
    color: var(--on-ink);
  }
  small {
    margin-inline-start: 0.6em;
    font-size: 1em;
    font-weight: 500;
  }
  small::before {
    content: '← ';
  }
  @container (orientation: portrait) and (max-width: 32rem) {
    .both {
      grid-template: minmax(0, 1fr) minmax(0, 1fr) / minmax(0, 1fr);
    }
    .node:only-child {
      font-size: 1em;
    }
    .phone {
      padding: 0.4em;
    }
  }
</style>
