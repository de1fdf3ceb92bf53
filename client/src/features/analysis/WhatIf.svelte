<script lang="ts">
  import { isFault, isRepair } from '#shared/describe/fault-kinds.ts';
  import { moveOf } from '#shared/analysis/trace-damage.ts';
  import type { Entry } from '#shared/engine/command.ts';
  import type { Simulation } from '#shared/engine/api.ts';
  import { NO_CHANGE, type Change } from '#shared/recording/what-if.ts';
  import { engineOf } from '#shared/engine/engines.ts';
  import { FaultList } from '../../moments/faults.ts';
  import type { Analysis } from './analysis.svelte.ts';
  import type { Script } from '#shared/analysis/analysed-run.ts';
  import { judgeWords as words } from './words.ts';
  import type { KeyMoment } from '../../moments/key-moments.ts';
  import type { Settings } from '../../net/http.ts';
  import SettingFields from '../cluster-setup/SettingFields.svelte';
  import Button from '../../ui/Button.svelte';
  import BranchPoint from './BranchPoint.svelte';
  import FaultChoice from './FaultChoice.svelte';
  import SideBySide from './SideBySide.svelte';

  /** The same class again with something changed from some moment on. */
  type Props = {
    readonly analysis: Analysis;
    readonly script: Script;
    /** The moment looked at, virtual milliseconds, and the turning points of the run. */
    readonly at: number;
    readonly moments: readonly KeyMoment[];
    /** The simulation at a given time, or null if the recording cannot be replayed that far. */
    readonly simulationAt: (at: number) => Simulation | null;
  };
  let { analysis, script, at, moments, simulationAt }: Props = $props();

  /** An `undo` is not offered: it names a fault of the recorded run, and goes with that fault. */
  function canBeLeftOut(command: Entry['command']): boolean {
    return isFault(command) || (isRepair(command) && command.kind !== 'undo') || command.kind === 'timeout';
  }

  let change: Change = $state.raw(NO_CHANGE);
  const systems = $derived(engineOf(script.header).systems);
  const recorded = $derived(script.header.system);
  const system = $derived(change.system ?? recorded);
  const from = $derived(change.from);
  /** Entries whose faults stand where the other run begins. */
  const activeFaults = $derived.by((): readonly Entry[] => {
    const simulation = from === 0 ? null : simulationAt(from - 1);
    if (simulation === null) return [];
    return new FaultList().read(simulation, script.entries).flatMap(({ made }) => made ?? []);
  });
  const choices = $derived(script.entries.filter(({ command }) => command.kind === 'decide'));
  const moves = $derived(choices.length === 0 ? [] : (simulationAt(script.until)?.world.moves ?? []));
  /** Choices against the rule: leaving one out lets the rule decide. */
  const departures = $derived(
    choices.filter((choice) => {
      const move = moveOf(choice, moves);
      return choice.at >= from && move !== undefined && move.option !== move.rule;
    }),
  );
  const faults = $derived([
    ...activeFaults,
    ...script.entries.filter(({ at: time, command }) => time >= change.from && canBeLeftOut(command)),
  ]);
  const knobs = $derived(
    (systems.find(({ id }) => id === system)?.knobs ?? []).map((knob) =>
      knob.kind === 'choice' ? { ...knob, choices: [...knob.choices] } : { ...knob },
    ),
  );
  const settings: Settings = $derived(change.knobs ?? (system === recorded ? script.header.knobs : {}));

  function choose(id: string): void {
    const { system: _, knobs: __, ...others } = change;
    change = id === recorded ? others : { ...others, system: id };
  }

  /** Later decisions may differ once an earlier one has, so the rule takes those that agreed with it too. */
  function followRule(isFollowed: boolean): void {
    const decided = choices.filter(({ at: time }) => time >= from).map(({ seq }) => seq);
    const others = change.without.filter((seq) => !decided.includes(seq));
    change = { ...change, without: isFollowed ? [...others, ...decided] : others };
  }

  const isReplaced = $derived(change.from > 0 && (change.system !== undefined || change.knobs !== undefined));
</script>

<div class="v-stack contained gap-3 text-s">
  <label class="system h-stack text-strong">
    <span>{words.system}</span>
    <select value={system} onchange={({ currentTarget }) => choose(currentTarget.value)}>
      {#each systems as { id, title } (id)}
        <option value={id}>{id === recorded ? words.asRecorded(title) : title}</option>
      {/each}
    </select>
  </label>
  <details>
    <summary>{words.knobs}</summary>
    {#key system}
      <SettingFields
        {knobs}
        values={settings}
        onchange={(name, value) => (change = { ...change, knobs: { ...settings, [name]: value } })}
      />
    {/key}
  </details>
  {#if faults.length > 0}
    <fieldset>
      <legend>{words.faults}</legend>
      <FaultChoice entries={faults} end={script.until} bind:change />
    </fieldset>
  {/if}
  {#if departures.length > 0}
    <label>
      <input
        type="checkbox"
        checked={departures.every(({ seq }) => change.without.includes(seq))}
        onchange={({ currentTarget }) => followRule(currentTarget.checked)}
      />
      {words.followRule(departures.length)}
    </label>
    <details>
      <summary>{words.singleDecisions}</summary>
      <FaultChoice entries={departures} {moves} end={script.until} bind:change />
    </details>
  {/if}
  <details>
    <summary>{words.laterStart}</summary>
    <BranchPoint
      {at}
      {moments}
      from={change.from}
      onchange={(from) => (change = { ...change, from, without: [], moved: [] })}
    />
  </details>
  {#if isReplaced}<p class="text-soft">{words.replaces}</p>{/if}
  <div class="h-wrap">
    <Button tone="primary" disabled={analysis.work !== null} onclick={() => analysis.whatIf(script, change)}>
      {words.run}
    </Button>
    {#if analysis.work !== null}
      <Button tone="quiet" onclick={() => analysis.stop()}>{words.stop}</Button>
    {/if}
  </div>
  {#if analysis.work !== null && analysis.work.kind !== 'live'}
    <p class="text-soft">{words.working(Math.floor(analysis.work.share * 100))}</p>
  {/if}
  {#if analysis.other !== null && analysis.analysed !== null}
    <details>
      <summary>{words.figures}</summary>
      <SideBySide original={analysis.analysed} other={analysis.other} />
    </details>
  {/if}
</div>

<style>
  select {
    flex: 1;
    min-width: 0;
    min-height: 2.5rem;
    border-radius: var(--radius-m);
  }
  summary,
  legend {
    font-weight: 650;
    cursor: pointer;
  }
</style>
