<script lang="ts">
  import { t } from '../text/votes/messages.ts';

  /**
   * Choices, each filled with its share of the votes. It is sized in `em`. The bars are SVG, so that they print and
   * need no script or style sheet.
   */
  type Props = {
    readonly choices: readonly string[];
    /** By round of voting, then by choice. Empty while the votes are secret. */
    readonly counts: readonly (readonly number[])[];
    /** By choice, for rows that are separate votes: "12 of 30". Otherwise a bar is a share of its round. */
    readonly totals?: readonly number[];
    /** The indexes of the choices that came true. */
    readonly right?: readonly number[];
    /** The indexes of choices that stand out without being right, such as the winner of a vote. */
    readonly highlighted?: readonly number[];
    /** The index of the reader's own choice. */
    readonly own?: number | null;
    /** By choice: a smaller line under it. */
    readonly notes?: readonly (string | null)[];
    /** Numbers the choices, as the phones do. */
    readonly isNumbered?: boolean;
    readonly layout?: 'rows' | 'strip';
    /** Names the list. A strip also shows it. */
    readonly label?: string;
    /** The language of the choices, if it differs from the page's. */
    readonly lang?: string | undefined;
  };
  const {
    choices,
    counts,
    totals,
    right = [],
    highlighted = [],
    own = null,
    notes = [],
    isNumbered = false,
    layout = 'rows',
    label,
    lang,
  }: Props = $props();

  function percentage(round: readonly number[], index: number): number {
    const total = totals?.[index] ?? round.reduce((sum, count) => sum + count, 0);
    return Math.round((100 * (round[index] ?? 0)) / Math.max(1, total));
  }

  function countText(round: readonly number[], index: number): string {
    const [count = 0, total] = [round[index], totals?.[index]];
    return total === undefined ? String(count) : t('share', { count, total });
  }
</script>

<ol class={[layout, { decided: right.length > 0 }]} aria-label={label}>
  {#each choices as choice, index (index)}
    {@const isRight = right.includes(index)}
    <li class={{ right: isRight, mine: index === own, highlighted: highlighted.includes(index) }}>
      {#if isRight}
        <b class="number centered" aria-hidden="true">✓</b> <span class="unseen">{t('rightAnswer')}</span>
      {:else if isNumbered}
        <b class="number centered">{index + 1}</b>
      {/if}
      <span class="choice">
        <bdi {lang}>{choice}</bdi>
        {#if notes[index]}<small>{notes[index]}</small>{/if}
        {#if index === own}<small class="text-accent">{t('ownAnswer')}</small>{/if}
      </span>
      {#if counts.length > 0}
        {#if totals === undefined}<span class="unseen">{t('votes')}</span>{/if}
        <strong class="tabular">{counts.map((round) => countText(round, index)).join(' → ')}</strong>
      {/if}
      {#each counts as round, number (number)}
        <svg
          class={{ earlier: number < counts.length - 1 }}
          width="{percentage(round, index)}%"
          height="8"
          display="block"
          fill={isRight ? '#22c55e' : '#77829a'}
          aria-hidden="true"><rect width="100%" height="100%" /></svg
        >
      {/each}
    </li>
  {/each}
</ol>

<style>
  ol {
    display: grid;
    gap: 0.3em;
  }
  li {
    --bar: var(--accent);
    position: relative;
    display: flex;
    align-items: center;
    gap: 0.45em;
    padding: 0.25em 0.5em;
    border: 0.08em solid var(--line-strong);
    border-radius: 0.45em;
    background: var(--surface);
    font-weight: 650;
    line-height: 1.12;
    isolation: isolate;
  }
  svg {
    position: absolute;
    inset: auto auto 0 0;
    z-index: -1;
    height: 100%;
    border-radius: 0.37em;
    fill: var(--bar);
    fill-opacity: 0.28;
    transform-origin: left;
    animation: grow calc(3 * var(--gentle)) ease-out;
  }
  .earlier {
    height: 0.18em;
    fill-opacity: 0.8;
  }
  .number {
    flex: none;
    width: 1.4em;
    height: 1.4em;
    border-radius: 50%;
    background: var(--choice);
    color: var(--on-choice);
    print-color-adjust: exact;
  }
  .choice {
    flex: auto;
    min-width: 0;
    overflow-wrap: break-word;
    text-align: start;
  }
  small {
    display: block;
    font-size: var(--type-s);
    font-weight: 550;
  }
  small.text-accent {
    font-weight: 750;
  }
  strong {
    flex: none;
    font-weight: 800;
  }
  .decided li:not(.right) {
    --bar: var(--line-strong);
    border-color: var(--line);
    color: var(--ink-soft);
    font-weight: 550;
  }
  .highlighted,
  .decided li.mine:not(.right),
  .mine {
    border-color: var(--accent);
    box-shadow: inset 0 0 0 0.08em var(--accent);
  }
  .highlighted {
    font-weight: 800;
  }
  .right {
    --bar: #22c55e;
    border-color: var(--ok);
    background: var(--ok-tint);
    box-shadow: inset 0 0 0 0.08em var(--ok);
  }
  .right .number {
    background: var(--ok);
    color: var(--surface);
  }
  .strip {
    display: flex;
    min-width: 0;
  }
  .strip::before {
    flex: none;
    align-self: center;
    margin-inline-end: 0.2em;
    color: var(--ink-soft);
    content: attr(aria-label);
  }
  .strip li {
    flex: auto;
    gap: 0.35em;
  }
  @container (orientation: portrait) and (max-width: 32rem) {
    .strip {
      flex-wrap: wrap;
    }
  }
  @keyframes grow {
    from {
      scale: 0 1;
    }
  }
</style>
