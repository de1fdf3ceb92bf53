<script lang="ts">
  import { whenShown } from '../../../ui/frame.ts';
  import { language } from '../../../ui/language.svelte.ts';
  import { serverPath } from '../../../ui/server-path.ts';
  import { paneUrl } from '../pane-host.ts';
  import { t } from './messages.ts';

  /** The wall at a projector's size, scaled to fit. In an upright box it is upright too. */
  const { code, onshown }: { readonly code: string; readonly onshown: () => void } = $props();

  const PROJECTOR = { width: 1280, height: 720 };
  const UPRIGHT = { width: 720, height: 860 };
  let width = $state(0);
  let height = $state(0);
  const size = $derived(height > width ? UPRIGHT : PROJECTOR);
</script>

<div bind:clientWidth={width} bind:clientHeight={height}>
  {#key language.chosen}
    <iframe
      title={t('wall')}
      src={paneUrl({ kind: 'page', path: serverPath(`/screen/${code}`) })}
      width={size.width}
      height={size.height}
      style:scale={Math.min(width / size.width, height / size.height)}
      {@attach whenShown(onshown)}
    ></iframe>
  {/key}
</div>

<style>
  div {
    position: relative;
    overflow: clip;
  }
  iframe {
    position: absolute;
    top: 50%;
    left: 50%;
    max-width: none;
    border: 0;
    border-radius: var(--radius-m);
    background: var(--ground);
    translate: -50% -50%;
  }
</style>
