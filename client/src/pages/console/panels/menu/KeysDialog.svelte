<script lang="ts">
  import { t } from '../../messages.ts';
  import type { ClusterConsole } from '../../state/cluster-console.svelte.ts';
  import type { Shortcuts } from '../../state/shortcuts.svelte.ts';
  import { t as gestureText } from '#client/src/diagrams/stage/live/messages.ts';
  import { t as statusText } from '#client/src/diagrams/status/messages.ts';
  import Dialog from '#client/src/ui/Dialog.svelte';

  /** Lists the single-key shortcuts, with a switch to turn them off. */
  type Props = { readonly clusterConsole: ClusterConsole; readonly shortcuts: Shortcuts };
  let { clusterConsole, shortcuts }: Props = $props();

  /** These lead the class like a clicker's keys, so the switch does not turn them off. */
  const leadingKeys = $derived([
    { key: 'back', label: '←', text: t('keys.back') },
    { key: 'overview', label: 'O', text: t('keys.overview') },
    { key: 'blank', label: 'B', text: t('keys.blank') },
    { key: 'number', label: t('keys.number'), text: t('keys.numberText') },
  ]);
</script>

<Dialog
  title={t('keys.title')}
  bind:open={
    () => clusterConsole.classroom.overlay === 'keys',
    (open: boolean) => clusterConsole.classroom.setOverlay('keys', open)
  }
>
  <dl>
    {#each [...leadingKeys, ...shortcuts.list] as { key, label, text } (key)}
      <dt><kbd>{label}</kbd></dt>
      <dd>{text}</dd>
    {/each}
  </dl>
  <p>{statusText('moveHint')} {gestureText('keyboard')}</p>
  <label>
    <input
      type="checkbox"
      bind:checked={() => shortcuts.enabled, (on: boolean) => (shortcuts.enabled = on)}
    />
    <span>{t('keys.switch')}<small class="text-s text-faint">{t('keys.switchText')}</small></span>
  </label>
</Dialog>

<style>
  dl {
    display: grid;
    grid-template-columns: auto 1fr;
    align-items: center;
    gap: var(--space-2) var(--space-4);
  }
  dt {
    text-align: right;
  }
  kbd {
    display: inline-block;
    min-width: 2rem;
    padding: 2px 8px;
    border: 1.5px solid var(--line-strong);
    border-radius: var(--radius-s);
    text-align: center;
  }
  label {
    display: flex;
    align-items: start;
    gap: var(--space-2);
    font-weight: 600;
    cursor: pointer;
  }
  input {
    width: 1.3rem;
    height: 1.3rem;
    accent-color: var(--ink);
  }
  small {
    display: block;
    font-weight: 400;
  }
</style>
