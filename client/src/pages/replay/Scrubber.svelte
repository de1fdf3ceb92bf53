<script lang="ts">
  import { clockTime } from '../../text/format.ts';
  import type { ActiveTime } from './active-time.ts';
  import { replayWords as words } from './words.ts';
  import type { Absence, KeyMoment, KeyMomentSign } from '../../moments/key-moments.ts';

  /** The run without its idle time, as a line: where it stands, what happened when, and when real browsers were lost. */
  type Props = {
    readonly at: number;
    readonly end: number;
    readonly activeTime: ActiveTime;
    readonly moments: readonly KeyMoment[];
    readonly absences: readonly Absence[];
    readonly onseek: (at: number) => void;
  };
  let { at, end, activeTime, moments, absences, onseek }: Props = $props();

  type Sign = Exclude<KeyMomentSign, null>;
  const SIGNS: Readonly<Record<Sign, { readonly d: string; readonly y: number }>> = {
    cut: { d: 'M-5 -5L5 5M5 -5L-5 5', y: 9 },
    heal: { d: 'M-6 0L-2 4L6 -4', y: 9 },
    fault: { d: 'M0 -5V2M0 5V5.5', y: 9 },
    crash: { d: 'M-4 -4H4V4H-4Z', y: 9 },
    leader: { d: 'M-6 -3L-3 1L0 -5L3 1L6 -3L5 5H-5Z', y: 43 },
    conflict: { d: 'M0 -6L6 0L0 6L-6 0Z', y: 43 },
    'no-quorum': { d: 'M-6 0A6 6 0 1 0 6 0A6 6 0 1 0 -6 0M-4 4L4 -4', y: 43 },
    refusal: { d: 'M-5 -5H5M-5 0H5', y: 9 },
    loss: { d: 'M0 6L-6 -5H6Z', y: 43 },
    divergence: { d: 'M0 6V0L-5 -5M0 0L5 -5', y: 43 },
    converged: { d: 'M-5 5L0 0L5 5M0 0V-6', y: 43 },
  };
  let width = $state(600);
  const x = (time: number): number => (activeTime.positionOf(time) / Math.max(1, activeTime.length)) * width;

  /** One sign in each few pixels: a thousand conflicts look like one otherwise, and cost like a thousand. */
  const drawn = $derived.by(() => {
    const taken: Record<string, boolean> = {};
    return moments.flatMap((moment) => {
      if (moment.sign === null) return [];
      const key = `${moment.sign} ${Math.round(x(moment.at) / 5)}`;
      if (taken[key]) return [];
      taken[key] = true;
      return [{ key, sign: moment.sign, x: x(moment.at), text: moment.text }];
    });
  });
  /** Times during which some link was cut, for the eye. */
  const cutSpans = $derived.by(() => {
    const spans: { from: number; until: number }[] = [];
    let open: number | null = null;
    for (const { at: time, sign } of moments) {
      if (sign === 'cut') open ??= time;
      if (sign === 'heal' && open !== null) {
        spans.push({ from: open, until: time });
        open = null;
      }
    }
    return open === null ? spans : [...spans, { from: open, until: end }];
  });
</script>

<div class="scrubber" bind:clientWidth={width}>
  <input
    type="range"
    min="0"
    max={activeTime.length}
    step="1"
    value={activeTime.positionOf(Math.floor(at))}
    aria-label={words.position}
    aria-valuetext={words.positionText(at, end)}
    oninput={(event) => onseek(activeTime.timeAt(Number(event.currentTarget.value)))}
  />
  <svg {width} height="52" aria-hidden="true">
    <defs>
      <pattern id="absence" width="7" height="7" patternUnits="userSpaceOnUse" patternTransform="rotate(45)">
        <rect width="3.5" height="7" />
      </pattern>
    </defs>
    <rect class="rail" y="20" {width} height="12" rx="6" />
    <!-- Keyed by position: in a paused class, several spans begin at the same instant. -->
    {#each cutSpans as span, index (index)}
      <rect
        class="cut"
        x={x(span.from)}
        y="20"
        width={Math.max(2, x(span.until) - x(span.from))}
        height="12"
      />
    {/each}
    {#each absences as absence, index (index)}
      <rect
        class="absence"
        x={x(absence.from)}
        y="33"
        width={Math.max(3, x(absence.until) - x(absence.from))}
        height="5"
      />
    {/each}
    <rect class="done" y="24.5" width={x(at)} height="3" rx="1.5" />
    {#each drawn as mark (mark.key)}
      <path
        class={['sign', mark.sign]}
        d={SIGNS[mark.sign].d}
        transform={`translate(${Math.max(7, Math.min(width - 7, mark.x))} ${SIGNS[mark.sign].y})`}
      />
    {/each}
    <g class="head" transform={`translate(${x(at)} 26)`}>
      <path d="M0 -22V22" />
      <circle r="9" />
    </g>
  </svg>
  <p class="tabular text-s text-soft"><span>{clockTime(at)}</span><span>{clockTime(end)}</span></p>
</div>

<style>
  .scrubber {
    position: relative;
  }
  svg {
    display: block;
    max-width: 100%;
    overflow: visible;
  }
  input {
    position: absolute;
    inset: 0 -2px auto;
    z-index: 1;
    width: calc(100% + 4px);
    height: 52px;
    margin: 0;
    opacity: 0;
    cursor: pointer;
  }
  input:focus-visible + svg .head circle {
    stroke: var(--focus);
    stroke-width: 5;
  }
  .rail {
    fill: var(--line);
  }
  .cut {
    fill: var(--fail);
    opacity: 0.35;
  }
  .absence {
    fill: url('#absence');
  }
  pattern rect {
    fill: var(--system);
  }
  .done {
    fill: var(--accent);
  }
  .head path {
    stroke: var(--accent);
    stroke-width: 2.5;
  }
  .head circle {
    fill: var(--surface);
    stroke: var(--accent);
    stroke-width: 3.5;
  }
  .sign {
    fill: none;
    stroke: var(--ink-soft);
    stroke-width: 2.4;
    stroke-linecap: round;
    stroke-linejoin: round;
  }
  .sign.cut {
    stroke: var(--fail);
    opacity: 1;
  }
  .sign.heal,
  .sign.converged {
    stroke: var(--ok);
  }
  .sign.no-quorum,
  .sign.refusal {
    stroke: var(--fail);
  }
  .sign.divergence {
    stroke: var(--info);
  }
  .sign.leader {
    fill: var(--ink);
    stroke: none;
  }
  .sign.conflict {
    fill: var(--info);
    stroke: none;
  }
  .sign.crash,
  .sign.loss {
    fill: var(--fail);
    stroke: none;
  }
  p {
    display: flex;
    justify-content: space-between;
  }
  p span:first-child {
    font-weight: 700;
    color: var(--ink);
  }
</style>
