<script lang="ts">
  import CircleCheck from '@lucide/svelte/icons/circle-check';
  import CircleQuestionMark from '@lucide/svelte/icons/circle-question-mark';
  import Crown from '@lucide/svelte/icons/crown';
  import Hourglass from '@lucide/svelte/icons/hourglass';
  import Layers2 from '@lucide/svelte/icons/layers-2';
  import OctagonX from '@lucide/svelte/icons/octagon-x';
  import PowerOff from '@lucide/svelte/icons/power-off';
  import RefreshCw from '@lucide/svelte/icons/refresh-cw';
  import Split from '@lucide/svelte/icons/split';
  import type { SideView, SituationView } from '#shared/analysis/sides.ts';
  import type { Headline } from '#shared/analysis/situation.ts';
  import KeyServices from './KeyServices.svelte';
  import { headlineTones as tones } from './tones.ts';
  import { headlineSideOf, sideStateText, sideTerm, situationText } from './situation-text.ts';
  import { t } from './messages.ts';
  import { sentence } from '../../text/format.ts';
  import { sideName } from '../../text/faults.ts';
  import GroupShape from '../../ui/GroupShape.svelte';
  import { currentLanguage } from '../../text/catalogue.ts';

  /** The cluster's status in the wall's wording: a headline, a sentence, and the state of each side. */
  let { situation }: { readonly situation: SituationView } = $props();

  /** With more sides than this, they are counted instead of listed. */
  const SIDES_MAX = 6;
  const marks = {
    quorum: CircleCheck,
    serving: CircleCheck,
    electing: Hourglass,
    partly: Layers2,
    healing: RefreshCw,
    conflicts: Layers2,
    'no-quorum': OctagonX,
    down: PowerOff,
    'split-brain': Split,
  } as const;
  /** While a majority works on, the news is the side that has lost it. */
  const minority = $derived(
    situation.headline === 'quorum'
      ? situation.sides.find(({ state, basis }) => state === 'no-quorum' && basis !== 'none')
      : undefined,
  );
  const unserved = $derived(minority ?? situation.sides.find(isStranded));
  const headline = $derived(minority?.state ?? situation.headline);
  const mainSide = $derived(minority ?? headlineSideOf(situation));
  const title = $derived.by(() => {
    if (mainSide !== undefined) return sideTerm(mainSide);
    return headline === 'conflicts' ? t('conflictCount', situation) : t(`headline.${headline}`);
  });
  const Mark = $derived(marks[headline]);
  const shown = $derived(
    situation.sides.slice(0, SIDES_MAX).toSorted((a, b) => sideName(a).localeCompare(sideName(b))),
  );

  function isStranded({ unreachableLeader, basis = 'rule' }: SideView): boolean {
    return unreachableLeader !== undefined && basis === 'rule';
  }

  function markOf(side: SideView): (typeof marks)[Headline] {
    if (side.basis === 'none') return CircleQuestionMark;
    return marks[isStranded(side) ? 'no-quorum' : side.state];
  }
</script>

<section class="situation" aria-label={t('status.title')}>
  {#if title !== ''}
    <p class="headline {tones[headline]}" data-headline={headline}>
      <Mark size={22} aria-hidden="true" />
      <strong>{title}</strong>
    </p>
  {/if}
  <p class="text">
    {unserved === undefined
      ? situationText(situation)
      : t('namedSide', { side: sideName(unserved), state: sideStateText(unserved) })}
  </p>
  <ul class="h-wrap">
    {#each shown as side (side.nodes.join(' '))}
      {@const SideMark = markOf(side)}
      <!-- The engine's own account has more detail, but only in English. -->
      <li
        class={side.basis === 'none' ? 'info' : tones[side.state]}
        title={(side.basis ?? 'rule') === 'rule' ? side.text && sentence(side.text) : undefined}
        lang="en"
      >
        <div lang={currentLanguage()}>
          {#each side.groups as group (group)}<GroupShape {group} size={18} />{/each}
          <span class="name" translate="no">{sideName(side)}</span>
          <span class="count tabular text-soft">{t('status.nodes', { count: side.nodes.length })}</span>
          <span class="state"
            ><SideMark size={15} aria-hidden="true" />{isStranded(side) || side.basis === 'none'
              ? sideStateText(side)
              : sideTerm(side)}</span
          >
          {#if side.leader !== null}
            <span class="leader text-soft"
              ><Crown size={14} aria-hidden="true" />{t('status.leads', { node: side.leader })}</span
            >
          {/if}
          <span class="keys"><KeyServices keys={side.keys} most={4} /></span>
        </div>
      </li>
    {/each}
    {#if situation.sides.length > SIDES_MAX}
      <li>{t('status.more', { count: situation.sides.length - SIDES_MAX })}</li>
    {/if}
  </ul>
  {#if situation.conflicts > 0 && situation.headline !== 'conflicts'}
    <p class="conflicts text-s text-info">{t('conflictCount', situation)}</p>
  {/if}
</section>

<style>
  .situation {
    display: flex;
    flex-wrap: wrap;
    align-items: center;
    gap: var(--space-1) var(--space-3);
  }
  .headline {
    display: inline-flex;
    align-items: center;
    gap: var(--space-2);
    padding: 0 var(--space-3);
    border: 2px solid currentColor;
    border-radius: var(--radius-m);
    font-size: var(--type-l);
    letter-spacing: 0.01em;
    white-space: nowrap;
  }
  .text {
    flex: 1 1 100%;
    order: 3;
    min-width: 0;
    font-size: 1em;
    line-height: 1.3;
  }
  .situation > ul > li {
    display: inline-flex;
    flex-wrap: wrap;
    align-items: center;
    gap: 0 var(--space-1);
    padding: 2px var(--space-2);
    border: 1.5px solid var(--line);
    border-radius: var(--radius-m);
    background: var(--surface);
    font-size: var(--type-s);
  }
  li > div {
    display: contents;
  }
  .name {
    font-weight: 700;
  }
  .state,
  .leader {
    display: inline-flex;
    align-items: center;
    gap: 3px;
    white-space: nowrap;
  }
  .state {
    font-weight: 700;
  }
  .headline.ok {
    background: var(--ok-tint);
    color: var(--ok);
  }
  .headline.info {
    background: var(--info-tint);
    color: var(--info);
  }
  .headline.fail {
    background: var(--fail-tint);
    color: var(--fail);
  }
  li.ok .state {
    color: var(--ok);
  }
  li.info .state {
    color: var(--info);
  }
  li.fail .state {
    color: var(--fail);
  }
  @media (max-width: 64rem) {
    .situation {
      font-size: var(--type-s);
    }
  }
  .conflicts {
    font-weight: 700;
  }
</style>
