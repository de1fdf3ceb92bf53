<script lang="ts">
  import { canvasSetupOf } from '#shared/boards/canvas/setups.ts';
  import type { Phase } from '#shared/round/phases.ts';
  import { roundTitle } from '../../../features/round/round-title.ts';
  import { clockTime, paceText, shortTitle } from '../../../text/format.ts';
  import type { ScreenProps } from '../modes/mode.ts';
  import { t } from './messages.ts';

  /** Names the round and its phase. A notice takes the round's place on this one line, so nothing below it moves. */
  type Props = Pick<ScreenProps, 'student' | 'nodeView'> & {
    readonly view: { readonly phase: Phase; readonly isHidden?: boolean };
  };
  const { student, nodeView, view }: Props = $props();

  const { system, workload } = $derived(nodeView);
  const setup = $derived(
    student.round.view?.setup ??
      student.painting.view?.regions?.setup ??
      canvasSetupOf({ system: system.id, workload: workload.id })?.id ??
      null,
  );
  const isFreePlay = $derived(view.phase === 'warm-up' && setup === null && student.painting.view === null);
  const isPlanning = $derived(view.phase === 'predict' && student.painting.view?.regions !== undefined);
  const notice = $derived.by(() => {
    const { held = false, pacePerMille = 1000 } = student.seat.summary ?? {};
    const past = student.pastView.shown;
    if (past !== null) return t('notice.past', { time: clockTime(past.at) });
    if (held) return t('notice.held');
    if (view.isHidden === true) return t('notice.hidden');
    return pacePerMille === 1000 ? null : t('notice.pace', { pace: paceText(pacePerMille) });
  });
</script>

<div class="text-soft text-strong" role="status">
  {#if notice !== null && !student.ended}
    <p class="notice truncate">{notice}</p>
  {:else}
    {#if setup === null}
      <p class="truncate" lang="en">{shortTitle(system.title)}</p>
    {:else}
      <p class="truncate">{roundTitle(setup)}</p>
    {/if}
    <p class={['phase truncate', view.phase]}>
      {isFreePlay ? t('freePlay') : t(`phase.${isPlanning ? 'plan' : view.phase}`)}
    </p>
  {/if}
</div>

<style>
  div {
    display: flex;
    justify-content: space-between;
    gap: 8px;
    font-size: min(0.8125rem, 4vw);
    line-height: 1.5;
  }
  .phase,
  .notice {
    flex: none;
    max-width: 100%;
    padding: 0 8px;
    border-radius: var(--radius-pill);
    background: var(--sunken);
  }
  .paint {
    background: var(--info-tint);
    color: var(--info);
  }
  .notice {
    flex: 1;
    background: var(--ink);
    color: var(--on-ink);
    text-align: center;
  }
</style>
