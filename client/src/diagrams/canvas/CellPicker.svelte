<script lang="ts">
  import { cellKey, type Picture } from '#shared/boards/canvas/picture.ts';
  import { clamp } from '../base/geometry.ts';
  import { useKeyPicker } from './key-picker.ts';
  import { t } from './messages.ts';

  /** Makes the cells of the picture under it tappable. With a keyboard, the list of requests does the same. */
  const { picture }: { readonly picture: Picture } = $props();

  const picker = useKeyPicker();

  function pick({
    currentTarget,
    clientX,
    clientY,
  }: MouseEvent & { readonly currentTarget: HTMLElement }): void {
    const { left, top, width, height } = currentTarget.getBoundingClientRect();
    const indexAt = (share: number): number => clamp(Math.floor(share * picture.size), 0, picture.size - 1);
    const cell = indexAt((clientY - top) / height) * picture.size + indexAt((clientX - left) / width);
    picker()?.(cellKey(picture, cell));
  }
</script>

{#if picker() !== undefined}
  <div title={t('tapCell')} aria-hidden="true" onclick={pick} data-cell-picker></div>
{/if}

<style>
  div {
    position: absolute;
    inset: 0;
    cursor: pointer;
  }
</style>
