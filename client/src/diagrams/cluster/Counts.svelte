<script lang="ts" module>
  export type Count = {
    readonly kind: string;
    readonly count: number;
    readonly label: string;
    readonly isHarm: boolean;
  };
</script>

<script lang="ts" generics="T extends Count">
  import type { Snippet } from 'svelte';
  import { estimatedWidth, estimatedWrappedWidth } from './text-width.ts';

  /** What became of a group's requests. It fills its box, in a row or as a list. */
  type Props = {
    readonly group: string;
    readonly counts: readonly T[];
    /** The symbol that the copy uses for such requests. */
    readonly symbol?: Snippet<[T]>;
  };
  const { group, counts, symbol }: Props = $props();

  /** In em: a figure's symbol and gaps, one of its digits, and its label's type. */
  const SIZES = {
    few: { margins: 2.4, digit: 1, type: 0.9 },
    many: { margins: 1.9, digit: 0.75, type: 0.8 },
  };

  /** A single word can have wider letters than the estimate's average, and must not break. */
  const WIDE_WORD = 1.12;
  /** Between two figures in a row, in em. */
  const GAP = 1.1;

  const isMany = $derived(counts.length > 2);
  /** In em. `wrapped`: the label in two lines. */
  const widths = $derived(
    counts.map(({ count, label }) => {
      const { margins, digit, type } = SIZES[isMany ? 'many' : 'few'];
      return {
        number: margins + digit * String(count).length,
        label: type * estimatedWidth(label),
        wrapped: type * estimatedWrappedWidth(label),
      };
    }),
  );
  const widest = (widthOf: (figure: (typeof widths)[number]) => number): number =>
    Math.max(1, ...widths.map(widthOf));
</script>

<div class="room" data-totals={group}>
  <div
    class={['counts', { many: isMany }]}
    style:--figures={Math.max(1, counts.length)}
    style:--row-width={widths.reduce((sum, { number, wrapped }) => sum + number + wrapped, 0.5)}
    style:--side-by-side={widths.reduce((sum, { wrapped }) => sum + GAP + WIDE_WORD * wrapped, -GAP)}
    style:--one-line={widest(({ number, label }) => number + label)}
    style:--two-lines={widest(({ number, label }) => Math.max(number, label))}
    style:--three-lines={widest(({ number, wrapped }) => Math.max(number, WIDE_WORD * wrapped))}
  >
    {#each counts as figure (figure.kind)}
      <p class={figure.isHarm ? 'text-fail' : ''} data-total={figure.kind}>
        <b class="tabular">{@render symbol?.(figure)}{figure.count}</b>
        <span>{figure.label}</span>
      </p>
    {/each}
  </div>
</div>

<style>
  .room {
    height: 100%;
    container-type: size;
  }
  .counts {
    display: flex;
    flex-direction: column;
    justify-content: safe var(--counts-level, start);
    gap: 0.25em 1.1em;
    height: 100%;
    overflow: clip;
    /* A figure takes the number of lines that allows the largest type. */
    --in-one-line: min(100cqh / (1.75 * var(--figures)), 100cqw / var(--one-line));
    --in-two-lines: min(100cqh / (2.7 * var(--figures)), 100cqw / var(--two-lines));
    --in-three-lines: min(100cqh / (3.65 * var(--figures)), 100cqw / var(--three-lines));
    font-size: clamp(0.5em, max(var(--in-one-line), var(--in-two-lines), var(--in-three-lines)), 1em);
    line-height: 1.05;
  }
  p {
    display: flex;
    flex-wrap: wrap;
    gap: 0 0.3em;
    align-items: center;
  }
  b {
    display: flex;
    gap: 0.16em;
    align-items: center;
    font-size: var(--type-xl);
    font-weight: 800;
  }
  b :global(svg) {
    flex: none;
    width: 0.68em;
    height: 0.68em;
  }
  span {
    font-size: var(--type-s);
    font-weight: 620;
    overflow-wrap: anywhere;
  }
  p:not(.text-fail) span {
    color: var(--ink-soft);
  }
  .many b {
    font-size: var(--type-m);
  }
  .many span {
    font-size: var(--type-xs);
  }

  @container (aspect-ratio > 3.1) {
    .counts {
      flex-direction: row;
      font-size: clamp(0.6em, min(100cqw / max(5 * var(--figures), var(--side-by-side)), 27cqh), 1em);
      align-items: center;
      justify-content: safe var(--counts-side, start);
    }
    .many {
      column-gap: 0.6em;
    }
    p {
      display: block;
    }
    b {
      font-size: var(--type-3xl);
    }
    .many b {
      font-size: var(--type-xl);
    }
    span {
      display: block;
    }
  }

  @container (aspect-ratio > 6) {
    .counts {
      font-size: clamp(0.6em, min(100cqw / var(--row-width), 46cqh), 1em);
    }
    p {
      display: flex;
      flex-wrap: nowrap;
    }
    /* A long label takes two lines before a short one is broken. */
    span {
      overflow-wrap: break-word;
    }
    b {
      font-size: var(--type-xl);
    }
    .many b {
      font-size: var(--type-m);
    }
  }
</style>
