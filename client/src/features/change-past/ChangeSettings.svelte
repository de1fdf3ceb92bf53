<script lang="ts">
  import { moveOf } from '#shared/analysis/trace-damage.ts';
  import { equal } from '#shared/base/json.ts';
  import type { Simulation } from '#shared/engine/api.ts';
  import type { Entry } from '#shared/engine/command.ts';
  import { endOf, type Recording } from '#shared/recording/recording.ts';
  import { canBeRescheduled } from '#shared/what-if/change-of.ts';
  import type { Edit } from '#shared/what-if/edit.ts';
  import { FaultList } from '#client/src/moments/faults.ts';
  import type { KeyMoment } from '#client/src/moments/key-moments.ts';
  import Button from '#client/src/ui/Button.svelte';
  import { t as analysisText } from '../analysis/messages.ts';
  import SettingFields from '../cluster-setup/SettingFields.svelte';
  import BranchPoint from './BranchPoint.svelte';
  import type { ChangedRun } from './changed-run.svelte.ts';
  import ExpertFigures from './ExpertFigures.svelte';
  import FaultChoice from './FaultChoice.svelte';
  import { t } from './messages.ts';
  import { switchTo, systemsFor, type SystemEdit } from './other-systems.ts';

  /** Every edit that the picture has no control for. Each is simulated at once. */
  type Props = {
    readonly changed: ChangedRun;
    /** The original. */
    readonly recording: Recording;
    /** The moment in view, in virtual milliseconds. */
    readonly at: number;
    readonly moments: readonly KeyMoment[];
    /** The original at a given time; null if it cannot be replayed that far. */
    readonly simulationAt: (at: number) => Simulation | null;
  };
  const { changed, recording, at, moments, simulationAt }: Props = $props();

  /** The later start, until an edit records it. */
  let chosenFrom = $state(0);
  let chosenNode = $state<string>();

  const { edits } = $derived(changed);
  const { header } = $derived(recording);
  const end = $derived(changed.source.scope?.revealedAt ?? endOf(recording));
  const entries = $derived(recording.entries.filter((entry) => entry.at <= end));
  const systems = $derived(systemsFor(header));
  const systemEdit = $derived(edits.findLast((edit) => edit.kind === 'system'));
  const system = $derived(systemEdit?.system ?? header.system);
  const from = $derived(
    systemEdit?.at ??
      edits.flatMap((edit) => (edit.kind === 'end' || edit.kind === 'rule' ? edit.at : []))[0] ??
      chosenFrom,
  );
  const knobs = $derived(
    (systems.find(({ id }) => id === system)?.knobs ?? []).map((knob) =>
      knob.kind === 'choice' ? { ...knob, choices: [...knob.choices] } : { ...knob },
    ),
  );
  const settings = $derived({ ...(system === header.system && header.knobs), ...systemEdit?.knobs });
  const activeFaults = $derived.by((): readonly Entry[] => {
    const simulation = from === 0 ? null : simulationAt(from - 1);
    return simulation === null
      ? []
      : new FaultList().read(simulation, entries).flatMap(({ made }) => made ?? []);
  });
  const faults = $derived([
    ...activeFaults,
    ...entries.filter((entry) => entry.at >= from && canBeRescheduled(entry.command)),
  ]);
  const choices = $derived(entries.filter(({ command }) => command.kind === 'decide'));
  const moves = $derived(choices.length === 0 ? [] : (simulationAt(end)?.world.moves ?? []));
  /** Choices against the rule: leaving one out lets the rule decide. */
  const departures = $derived(
    choices.filter((choice) => {
      const move = moveOf(choice, moves);
      return choice.at >= from && move !== undefined && move.option !== move.rule;
    }),
  );

  /** Puts an edit, or none, in the place of those that match. */
  function replace(isMatch: (edit: Edit) => boolean, edit: Edit | null): void {
    changed.set([...edits.filter((other) => !isMatch(other)), ...(edit === null ? [] : [edit])]);
  }

  function setSystem(edit: SystemEdit): void {
    const isRecorded =
      edit.system === header.system && (equal(edit.knobs, {}) || equal(edit.knobs, header.knobs));
    replace(({ kind }) => kind === 'system', isRecorded ? null : edit);
  }

  function setEntry(seq: number, edit: Edit | null): void {
    replace((other) => 'seq' in other && other.seq === seq, edit);
  }

  /** Faults and decisions were chosen from the list for the earlier start, so those edits go. */
  function startAt(start: number): void {
    chosenFrom = start;
    changed.set(
      edits.flatMap((edit) => {
        if (edit.kind === 'system' || edit.kind === 'rule') return { ...edit, at: start };
        return 'seq' in edit ? [] : edit;
      }),
    );
  }
</script>

<div class="v-stack contained gap-3 text-s" lang="en">
  <label class="h-stack text-strong">
    <span>{analysisText('system')}</span>
    <select
      value={system}
      onchange={({ currentTarget }) => setSystem(switchTo(header, currentTarget.value, from))}
    >
      {#each systems as { id, title } (id)}
        <option value={id}>{id === header.system ? analysisText('asRecorded', { title }) : title}</option>
      {/each}
    </select>
  </label>
  <details>
    <summary>{analysisText('knobs')}</summary>
    {#key system}
      <SettingFields
        {knobs}
        values={settings}
        onchange={(name, value) =>
          setSystem({ kind: 'system', at: from, system, knobs: { ...settings, [name]: value } })
        }
      />
    {/key}
  </details>
  {#if faults.length > 0}
    <fieldset>
      <legend>{analysisText('faults')}</legend>
      <FaultChoice entries={faults} {edits} {from} {end} onchange={setEntry} />
    </fieldset>
  {/if}
  {#if departures.length > 0}
    <label>
      <input
        type="checkbox"
        checked={edits.some(({ kind }) => kind === 'rule')}
        onchange={({ currentTarget }) =>
          replace(({ kind }) => kind === 'rule', currentTarget.checked ? { kind: 'rule', at: from } : null)
        }
      />
      {analysisText('followRule', { count: departures.length })}
    </label>
    <details>
      <summary>{analysisText('singleDecisions')}</summary>
      <FaultChoice entries={departures} {moves} {edits} {from} {end} onchange={setEntry} />
    </details>
  {/if}
  <!-- A large cluster's nodes are too small to tap. -->
  <details>
    <summary>{analysisText('anyNode')}</summary>
    <div class="h-wrap">
      <select aria-label={analysisText('anyNode')} bind:value={chosenNode}>
        {#each header.nodes as node (node)}<option>{node}</option>{/each}
      </select>
      {#each ['crash', 'restart', 'isolate'] as const as kind (kind)}
        <Button
          size="s"
          onclick={() => chosenNode && changed.add({ kind, at: Math.floor(at), node: chosenNode })}
        >
          {t(`action.${kind}`)}
        </Button>
      {/each}
    </div>
  </details>
  <details>
    <summary>{analysisText('laterStart')}</summary>
    <BranchPoint {at} {moments} {from} onchange={startAt} />
  </details>
  {#if systemEdit !== undefined && from > 0}<p class="text-soft">{analysisText('replaces')}</p>{/if}
  {#if changed.result !== null}
    {#key changed.result}<ExpertFigures {recording} outcome={changed.result} />{/key}
  {/if}
</div>

<style>
  select {
    flex: 1;
    min-width: 5rem;
    min-height: 2.5rem;
    border-radius: var(--radius-m);
  }
  summary,
  legend {
    font-weight: 650;
    cursor: pointer;
  }
</style>
