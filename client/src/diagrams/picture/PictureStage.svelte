<script lang="ts">
  import type { ComponentProps, Snippet } from 'svelte';
  import { accountOf } from '#shared/analysis/network/account.ts';
  import type { ClusterStatus } from '#shared/analysis/situation.ts';
  import type { RevealedResult } from '#shared/boards/canvas/final-result.ts';
  import { panelsOf } from '#shared/boards/canvas/panels.ts';
  import { cellOf, positionOf, type Picture } from '#shared/boards/canvas/picture.ts';
  import { promisedTwice } from '#shared/boards/canvas/strokes.ts';
  import { takesRequests, type Phase } from '#shared/round/phases.ts';
  import CellPicker from '../canvas/CellPicker.svelte';
  import DividedCopy, { LARGEST_PART_SHARE } from '../canvas/DividedCopy.svelte';
  import { liveCells } from '../canvas/live-cells.ts';
  import { statusOf } from '../canvas/marks.ts';
  import { t } from '../canvas/messages.ts';
  import PictureCopy from '../canvas/PictureCopy.svelte';
  import { HARMFUL, sideMarksOf } from '../canvas/side-marks.ts';
  import { totalLabel } from '../canvas/total-label.ts';
  import TotalSymbol from '../canvas/TotalSymbol.svelte';
  import ClusterView from '../cluster/ClusterView.svelte';
  import Counts from '../cluster/Counts.svelte';
  import AfterBacklog from '../cluster/motion/AfterBacklog.svelte';
  import type { LandingFinder } from '../cluster/motion/places.ts';
  import ResultView from '../cluster/ResultView.svelte';
  import { GroupLogs, hasRaftLog } from '../raft-log/group-logs.ts';
  import RaftLog from '../raft-log/RaftLog.svelte';
  import { networkViewOf, type NetworkView } from '../status/network-view.ts';
  import StoredResult from './StoredResult.svelte';

  /** A cluster that paints: a copy of the picture in each group's card, and at last the result. It fills its box. */
  type Props = Pick<
    ComponentProps<typeof ClusterView>,
    'simulation' | 'feed' | 'names' | 'note' | 'children'
  > & {
    readonly picture: Picture;
    /** A simulation advances in place, so something else has to change whenever the totals are worth another look. */
    readonly revision: unknown;
    /** Shows what became of the strokes. */
    readonly isRevealed: boolean;
    /** The stored result, once the cluster may no longer show it. */
    readonly final?: RevealedResult | undefined;
    /** Without it, painting is open until the reveal. */
    readonly phase?: Phase | undefined;
    readonly isHidden?: boolean;
    /** The class has merged every disputed cell, so the picture is in full colour and has no marks of harm. */
    readonly isMerged?: boolean;
    /** Whether the result has its card of counts. */
    readonly showsCounts?: boolean;
    /** How many cases of harm the reveal has shown so far; null unless it is playing. */
    readonly counted?: number | null;
    /** One more card: beside the groups, or under the result's counts. */
    readonly aside?: Snippet | undefined;
    /** These save computing them, if the parent has them. */
    readonly networkView?: NetworkView | null;
    readonly situation?: ClusterStatus | null;
  };
  const {
    picture,
    revision,
    isRevealed,
    final,
    phase,
    isHidden = false,
    isMerged = false,
    showsCounts = true,
    counted = null,
    aside,
    networkView = null,
    situation = null,
    ...view
  }: Props = $props();

  const { simulation, feed = null } = $derived(view);
  const { account, pictures } = $derived.by(() => {
    void revision;
    return {
      account: accountOf(simulation, situation ?? undefined),
      pictures: panelsOf(simulation, picture, isRevealed, final),
    };
  });
  const network = $derived.by(() => {
    void revision;
    return networkView ?? networkViewOf(simulation);
  });
  const groupLogs = $derived(hasRaftLog(simulation) ? new GroupLogs(simulation) : null);
  const logs = $derived(groupLogs?.look(account.groups) ?? []);
  const isClosed = $derived(isRevealed || (phase !== undefined && !takesRequests(phase)));
  const copies = $derived.by(() => {
    const { panels, strokes } = pictures;
    // After the reveal, only cells whose promises are both still open.
    const twice = promisedTwice(strokes.filter((stroke) => statusOf({ ...stroke, waitedMs: 0 }) === 'yours'));
    return panels.map((panel, i) => ({
      panel,
      ...sideMarksOf(pictures, panel, twice, counted, phase === 'catch-up'),
      rival: panels[(i + 1) % panels.length]?.name ?? '',
      readCells: feed === null ? undefined : liveCells(simulation, panel, picture),
    }));
  });

  const findLanding: LandingFinder = (group, { key, value }) => {
    const cell = cellOf(key, picture);
    const versions = cell === null || isHidden ? undefined : copies[group]?.readCells?.()[cell];
    if (cell === null || versions?.length !== 1 || versions[0] !== value) return null;
    const { row, column } = positionOf(cell, picture.size);
    const isDivided = copies[group]?.panel.smallerParts.length !== 0;
    const side = (isDivided ? LARGEST_PART_SHARE : 1) / picture.size;
    return { x: (column + 0.5) * side, y: (row + 0.5) * side, width: side, height: side };
  };
</script>

{#snippet copy(group: number, backlogArrivals: () => readonly number[])}
  {const own = $derived(copies[group])}
  {#if own !== undefined}
    {const { panel, marks, readCells } = $derived(own)}
    <DividedCopy parts={isHidden ? [] : panel.smallerParts} size={picture.size}>
      <PictureCopy
        pictures={isMerged ? { ...pictures, harm: null } : pictures}
        {panel}
        size={picture.size}
        marks={isMerged ? [] : marks}
        {readCells}
        {backlogArrivals}
        {counted}
        {isHidden}
      />
      {#if !isHidden}<CellPicker {picture} />{/if}
    </DividedCopy>
  {/if}
{/snippet}

{#snippet counts(group: number, answerArrivals: () => readonly number[] = () => [])}
  <AfterBacklog value={copies[group]} arrivals={answerArrivals}>
    {#snippet children(own)}
      {#if own !== undefined}
        {const { panel, totals, rival } = $derived(own)}
        <Counts
          group={panel.name}
          counts={totals.map(({ kind, count }) => ({
            kind,
            count,
            label: totalLabel({ kind, count }, isRevealed && counted === null ? panel.strokes : []),
            isHarm: HARMFUL.includes(kind),
          }))}
        >
          {#snippet symbol({ kind })}<TotalSymbol {kind} {panel} {rival} />{/snippet}
        </Counts>
      {/if}
    {/snippet}
  </AfterBacklog>
{/snippet}

{#snippet log(group: number, isOneLine: boolean, backlogArrivals: () => readonly number[])}
  {const isStalled = $derived(account.groups[group]?.ability === 'cannot')}
  <AfterBacklog value={logs[group] ?? null} arrivals={backlogArrivals}>
    {#snippet children(shown)}<RaftLog log={shown} {isStalled} {isOneLine} />{/snippet}
  </AfterBacklog>
{/snippet}

<!-- After a what-if, the cluster is new, and its copies have nothing to show of the round. -->
{#if final !== undefined && (account.fault.partition === null || pictures.strokes.length === 0)}
  <StoredResult result={final} {picture} {isHidden} {aside} />
{:else if pictures.isResult}
  <ResultView groups={showsCounts ? pictures.panels.map(({ name }) => name) : []} {counts} {aside}>
    {@render copy(0, () => [])}
  </ResultView>
{:else}
  <div class="room">
    <div class={['cards', { divided: aside !== undefined }]}>
      <ClusterView
        {...view}
        {account}
        {network}
        statusText={(service) =>
          isRevealed || (isClosed && service === 'yes') ? null : t(`status.${service}`)
        }
        copyShape="square"
        {copy}
        {counts}
        log={groupLogs === null ? undefined : log}
        {findLanding}
      />
      {@render aside?.()}
    </div>
  </div>
{/if}

<style>
  .room {
    height: 100%;
    container-type: size;
  }
  .cards {
    display: grid;
    grid-template: minmax(0, 1fr) / minmax(0, 1fr);
    gap: 0.7em;
    height: 100%;
  }
  .divided {
    grid-template-columns: minmax(0, 1fr) 14em;
  }

  @container (orientation: portrait) {
    .divided {
      --overhang: 0em;
      grid-template: minmax(0, 1fr) min(13em, 30%) / minmax(0, 1fr);
    }
  }
</style>
