<script lang="ts">
  import type { QuorumCount } from '#shared/boards/canvas/drop-out.ts';
  import { t } from './messages.ts';

  /** The nodes that are on, as a level that must stay at or above the quorum's line. */
  const { count }: { readonly count: QuorumCount } = $props();

  const { on, needed, total, state } = $derived(count);
</script>

<div
  class={['meter', state]}
  role="meter"
  aria-label={t('meter')}
  aria-valuemin="0"
  aria-valuemax={total}
  aria-valuenow={on}
  aria-valuetext={t('meter.value', { on, total, needed })}
>
  <p><strong class="tabular">{on}</strong> {t('meter.on', { total })}</p>
  <div class="gauge">
    <div class="tank"><div class="level" style:height="{(100 * on) / total}%"></div></div>
    <!-- Half a node below the quorum, so that the last node that is needed reaches above the line. -->
    <span class="line" style:bottom="{(100 * (needed - 0.5)) / total}%">{t('meter.needed', { needed })}</span>
  </div>
</div>

<style>
  .meter {
    --tone: var(--ok);
    display: grid;
    grid-template-rows: auto minmax(0, 1fr);
    gap: 0.5em;
    padding: 0.5em 1em 1em;
    border-radius: 0.7em;
    background: var(--surface);
  }
  .stopped {
    --tone: var(--fail);
  }
  p {
    font-size: var(--type-l);
    font-weight: 750;
  }
  strong {
    display: block;
    color: var(--tone);
    font-size: var(--type-4xl);
    line-height: 1;
  }
  .gauge {
    position: relative;
  }
  .tank {
    display: flex;
    align-items: end;
    width: 5.5em;
    height: 100%;
    overflow: hidden;
    border-radius: 0.5em;
    background: var(--sunken);
    box-shadow: 0 0 0 2px var(--line-strong);
  }
  .level {
    flex: 1;
    background: var(--tone);
  }
  .line {
    position: absolute;
    inset-inline: -0.3em 0;
    padding-inline-start: 4.8em;
    border-bottom: 0.18em solid var(--ink);
    font-size: var(--type-l);
    font-weight: 850;
    line-height: 1.1;
    text-align: end;
  }
  @media (prefers-reduced-motion: no-preference) {
    .level {
      transition: height var(--gentle) ease-out;
    }
  }
</style>
