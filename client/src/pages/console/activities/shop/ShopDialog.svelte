<script lang="ts">
  import { COST_MAX, HARM_KINDS, type HarmKind } from '#shared/boards/shop/costs.ts';
  import { CHOICES, FEATURES, type Feature } from '#shared/boards/shop/design.ts';
  import type { ShopMove } from '#shared/boards/shop/model.ts';
  import FeatureTitle from '#client/src/features/boards/shop/FeatureTitle.svelte';
  import { t as shopText } from '#client/src/features/boards/shop/messages.ts';
  import Button from '#client/src/ui/Button.svelte';
  import Dialog from '#client/src/ui/Dialog.svelte';
  import type { ConsoleProps } from '../../frame/activity.ts';
  import Refused from '../../frame/Refused.svelte';
  import { t } from './messages.ts';

  /** Overrules the design until the shop opens, and edits the costs in the comparison. */
  const { clusterConsole }: ConsoleProps = $props();

  const round = $derived(clusterConsole.classroom.roundOn('shop'));

  const phase = $derived(round?.phase);

  // If another console moves the round on, the dialog must not open again at a later step.
  $effect(() => {
    void phase;
    return () => (clusterConsole.isBoardDialogOpen = false);
  });

  function send(move: ShopMove): void {
    if (round !== null) void clusterConsole.classroom.cues.round(move, round.number);
  }

  function overrule(feature: Feature, { value }: HTMLSelectElement): void {
    send({ kind: 'overrule', feature, choice: CHOICES.find((choice) => choice === value) ?? null });
  }

  /** The browser says what is wrong with anything but whole euros in the range. */
  function setCost(feature: Feature, harm: HarmKind, input: HTMLInputElement): void {
    if (input.reportValidity()) send({ kind: 'cost', feature, harm, cost: Number(input.value) });
  }
</script>

{#if round?.phase === 'design' || round?.phase === 'compare'}
  <Dialog
    title={t(round.phase === 'design' ? 'overrule' : 'costs.title')}
    bind:open={clusterConsole.isBoardDialogOpen}
  >
    <div class="v-stack">
      {#each FEATURES as feature (feature)}
        {#if round.phase === 'design'}
          {const { decidedBy, choice } = $derived(round.content.tally[feature])}
          <label>
            <FeatureTitle {feature} />
            <select
              value={decidedBy === 'teacher' ? choice : ''}
              onchange={({ currentTarget }) => overrule(feature, currentTarget)}
            >
              <option value="">{t('asVoted')}</option>
              {#each CHOICES as one (one)}
                <option value={one} translate="no">
                  {one.toUpperCase()}
                </option>
              {/each}
            </select>
          </label>
        {:else}
          {#each HARM_KINDS as harm (harm)}
            <label>
              {harm === 'errors'
                ? t('case.errors', { feature: shopText(`feature.${feature}`) })
                : t(`case.${feature}`)}
              <input
                type="number"
                required
                min="0"
                max={COST_MAX}
                value={round.content.costs[feature][harm]}
                onchange={({ currentTarget }) => setCost(feature, harm, currentTarget)}
              />
            </label>
          {/each}
        {/if}
      {/each}
    </div>
    <Refused commands={clusterConsole.classroom.cues} control="round" />
    <Button tone="primary" onclick={() => (clusterConsole.isBoardDialogOpen = false)}>{t('done')}</Button>
  </Dialog>
{/if}

<style>
  label {
    display: flex;
    align-items: center;
    justify-content: space-between;
    gap: var(--space-3);
  }
  select {
    width: auto;
  }
  input {
    width: 6em;
  }
</style>
