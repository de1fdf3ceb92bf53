<script lang="ts">
  import { CELL } from '#shared/wire/points.ts';
  import Icon from '#client/src/ui/Icon.svelte';
  import { check, minus, plus, x } from '#client/src/ui/icons.ts';
  import { t } from './messages.ts';

  /** A cell's symbol, with its word for screen readers. The legend shows that word. `cell` may also be `given`. */
  type Props = { readonly cell: string; readonly isCounted?: boolean; readonly showsWord?: boolean };
  const { cell, isCounted = true, showsWord = false }: Props = $props();

  const ICONS = {
    right: check,
    wrong: x,
    answered: 'M8 12a4 4 0 1 0 8 0a4 4 0 1 0-8 0',
    empty: minus,
    given: plus,
  };
  const kind = $derived(
    cell === 'given'
      ? cell
      : ((['right', 'wrong', 'answered'] as const).find((one) => CELL[one] === cell) ?? 'empty'),
  );
</script>

<span class={['mark', isCounted && kind]}>
  <Icon path={ICONS[kind]} size={kind === 'wrong' || kind === 'empty' ? 14 : 19} />
  <span class={showsWord ? 'text-soft' : 'unseen'}>{t(`cell.${kind}`)}</span>
</span>

<style>
  .mark {
    position: relative;
    display: inline-flex;
    gap: var(--space-1);
    align-items: center;
    color: var(--ink-faint);
    vertical-align: middle;
  }
  .right {
    color: var(--ok);
  }
  .given {
    color: var(--accent);
  }
  .wrong {
    color: var(--fail);
  }
</style>
