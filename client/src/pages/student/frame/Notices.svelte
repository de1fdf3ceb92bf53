<script lang="ts">
  import { clockTime } from '#client/src/text/format.ts';
  import { myClass } from '../node/cards.ts';
  import { t } from '../messages.ts';
  import type { OwnNodeView } from '../node/own-node-view.ts';
  import type { LocalNode } from '../state/seat.svelte.ts';
  import Icon from '#client/src/ui/Icon.svelte';
  import { eye, pause, powerOff } from '#client/src/ui/icons.ts';

  /** Events of the exercise that concern the class or this node: cards in the page, never a banner. */
  type Props = {
    readonly seat: LocalNode;
    readonly nodeView: OwnNodeView;
    readonly code: string;
    readonly ended?: boolean;
    /** The moment of the past that is shown, virtual milliseconds; null: the present. */
    readonly lookingAt?: number | null;
    /** A lesson changes the pace all the time, which is nothing to tell. */
    readonly showsPace?: boolean;
    /** The round's own line tells the rest. */
    readonly isNodeOnly?: boolean;
    /** A lesson's picture shows that the node is down or frozen. */
    readonly isClassOnly?: boolean;
  };
  let {
    seat,
    nodeView,
    code,
    ended = false,
    lookingAt = null,
    showsPace = false,
    isNodeOnly = false,
    isClassOnly = false,
  }: Props = $props();
  const summary = $derived(seat.summary);

  function paceNotice(perMille: number): string {
    return perMille > 1000
      ? t('fastPace', { factor: perMille / 1000 })
      : t('slowPace', { divisor: Math.round(1000 / perMille) });
  }
</script>

{#if ended}
  <section class="notice end">
    <div>
      <h2 class="text-l">{t('ended')}</h2>
      {#await myClass() then { default: MyClass }}
        <MyClass {code} isOver savePrompt={t('endedText')} />
      {/await}
    </div>
  </section>
{:else if lookingAt !== null}
  <section class="notice held">
    <Icon path={eye} size={30} />
    <div role="status">
      <h2 class="text-l">{t('nodeAt', { time: clockTime(lookingAt) })}</h2>
      <p class="text-soft">{t('nodeAtText')}</p>
    </div>
  </section>
{:else if summary?.held && !isNodeOnly}
  <section class="notice held">
    <Icon path={eye} size={30} />
    <div>
      <h2 class="text-l">{t('paused')}</h2>
      <p class="text-soft">{t('pausedText')}</p>
    </div>
  </section>
{:else if showsPace && summary !== null && summary.pacePerMille !== 1000}
  <p class="pace text-soft text-s text-strong">{paceNotice(summary.pacePerMille)}</p>
{/if}

{#if !isClassOnly && !nodeView.up}
  <section class="notice own">
    <Icon path={powerOff} size={26} />
    <div>
      <h2 class="text-l">{t('crashed')}</h2>
      <p class="text-soft">{t('crashedText')}</p>
    </div>
  </section>
{:else if !isClassOnly && nodeView.paused}
  <section class="notice own">
    <Icon path={pause} size={26} />
    <div>
      <h2 class="text-l">{t('frozen')}</h2>
      <p class="text-soft">{t('frozenText')}</p>
    </div>
  </section>
{/if}

<style>
  .notice {
    display: grid;
    grid-template-columns: auto 1fr;
    gap: var(--space-3);
    padding: var(--space-4);
    border: 2px solid var(--line-strong);
    border-radius: var(--radius-l);
    background: var(--surface);
  }
  .notice > div {
    display: grid;
    justify-items: start;
    gap: var(--space-1);
  }
  .end {
    grid-template-columns: minmax(0, 1fr);
    border-color: var(--ink);
  }
  .held {
    border-color: var(--ink);
    background: var(--ink);
    color: var(--on-ink);
  }
  .held p {
    color: inherit;
    opacity: 0.9;
  }
  .held h2 {
    font-size: var(--text-2xl);
  }
  .own {
    border-style: dashed;
    border-color: var(--group-line, var(--line-strong));
    background: var(--group-tint, var(--surface));
  }
  .pace {
    justify-self: start;
    padding: 2px var(--space-3);
    border-radius: var(--radius-pill);
    background: var(--sunken);
  }
</style>
