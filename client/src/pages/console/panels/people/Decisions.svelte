<script lang="ts">
  import Button from '#client/src/ui/Button.svelte';
  import type { ConsoleClassroom } from '../../state/console-classroom.svelte.ts';
  import { formatList } from '#shared/text/lists.ts';
  import { t } from './messages.ts';

  /** The time limit for decisions by hand, and who is being waited for. Empty in an act without them. */
  type Props = {
    readonly classroom: ConsoleClassroom;
    /** Off in the presenter view, where Next skips decisions. */
    readonly canSkip?: boolean;
  };
  let { classroom, canSkip = false }: Props = $props();

  const LIMITS = [15, 30, 60];
  const NAMES_MAX = 6;
  const { deciding, cues } = $derived(classroom);
  const refusal = $derived(cues.refusal('decisions'));

  function namesOf(students: readonly { name: string; node: string }[]): string {
    const names = students
      .slice(0, NAMES_MAX)
      .map(({ name, node }) => (name === '' ? node : `${name} (${node})`));
    return t('waitingNames', { names: formatList(names, 'commas'), more: students.length - names.length });
  }

  async function setLimit(select: HTMLSelectElement): Promise<void> {
    const isSet = await cues.decisionLimit(select.value === '' ? null : Number(select.value));
    if (!isSet) select.value = String(deciding?.seconds ?? '');
  }
</script>

{#if deciding !== null}
  <section class={['callout text-s', { strip: canSkip }]} aria-label={t('decisions.title')}>
    <label class="h-stack text-strong">
      {t('decisions.limit')}
      <select value={String(deciding.seconds ?? '')} onchange={(event) => void setLimit(event.currentTarget)}>
        {#each new Set([...LIMITS, deciding.seconds ?? LIMITS[0]]) as seconds (seconds)}
          <option value={String(seconds)}>{t('decisions.seconds', { seconds: seconds ?? 0 })}</option>
        {/each}
        <option value="">{t('decisions.noLimit')}</option>
      </select>
    </label>
    <div>
      {#if deciding.waitingFor.length > 0}
        <p><b>{t('decisions.waitingFor')}</b> <bdi translate="no">{namesOf(deciding.waitingFor)}</bdi></p>
      {:else}
        <p>{t('decisions.nobody')}</p>
      {/if}
      {#if deciding.sittingOut.length > 0}
        <p><b>{t('decisions.sittingOut')}</b> <bdi translate="no">{namesOf(deciding.sittingOut)}</bdi></p>
      {/if}
      {#if refusal !== null}<p role="alert">{refusal}</p>{/if}
    </div>
    {#if canSkip}
      <Button size="s" disabled={deciding.waitingFor.length === 0} onclick={() => void cues.skipDecisions()}>
        {t('decisions.skip')}
      </Button>
    {/if}
  </section>
{/if}

<style>
  section {
    display: flex;
    flex-wrap: wrap;
    align-items: center;
    gap: var(--space-2) var(--space-4);
    background: var(--pending-tint);
  }
  select {
    width: auto;
    min-height: 2.25rem;
  }
  div {
    flex: 1 1 100%;
    overflow-wrap: anywhere;
  }
  .strip {
    padding-block: var(--space-1);
  }
  .strip div {
    flex-basis: 12rem;
  }
</style>
